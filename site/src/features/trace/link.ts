// Links to a position in one of the site's own traces. The URL fragment holds the trace (t), the
// step (s) and, in the Details view, the event (i) with the hash of the state after it (c).
// v=code opens the Code view.

import { replaceFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { cursor, goToEvent, player } from '../../state/player.ts';
import { closeTrace, openSiteTrace, openTrace } from './open.ts';

export async function followLink(): Promise<void> {
  const params = new URLSearchParams(location.hash.slice(1));
  const address = params.get('t');
  if (!address) return closeTrace();
  if (openTrace.value?.address !== address) await openSiteTrace(address);
  if (openTrace.value?.address !== address) return;
  const integer = (name: string): number => Number.parseInt(params.get(name) ?? '', 10) || 0;
  player.goTo(integer('s') - 1);
  if (params.get('v') === 'code') player.setView('code');
  if (!params.has('i')) return;
  player.setView('details');
  goToEvent(integer('i'));
  const [want, have] = [params.get('c'), openTrace.value.recording.event(cursor.value)?.hash];
  if (want && have && want !== have) notice.value = t('trace.staleLink', { want, have });
}

export function updateLink(): void {
  const trace = openTrace.value;
  if (!trace?.address || !player.step.value) return;
  const hash = trace.recording.event(cursor.value)?.hash ?? '';
  const views = { cluster: '', details: `&i=${cursor.value}&c=${hash}`, code: '&v=code' };
  replaceFragment(`#t=${trace.address}&s=${player.index.value + 1}${views[player.view.value]}`);
}
