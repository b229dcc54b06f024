// Requests to the cluster's process, and the token that authorizes them.

import { signal } from '@preact/signals-core';
import { pageLanguage, t } from '../../lib/i18n.ts';
import { isEmbedded, pageConfig } from '../../lib/page-config.ts';
import * as storage from '../../lib/storage.ts';
import { notice, showError } from '../../state/notice.ts';

export const apiRoot = `${pageConfig.siteRoot}live/api/`;

/** Whether the server has accepted the token. */
export const inControl = signal(false);

/** An embedded page has no token, because the surrounding site could trick the reader into clicking. */
function token(): string {
  return isEmbedded ? '' : storage.readTab('live.token');
}

/** Moves the token out of the address bar, which may be on a projector. */
export function takeToken(): void {
  if (isEmbedded) return;
  const linked = new URLSearchParams(location.hash.slice(1)).get('token');
  if (linked !== null) storage.writeTab('live.token', linked);
  history.replaceState(null, '', location.pathname + location.search);
}

export async function post<T>(action: 'menu' | 'complete' | 'execute', body = ''): Promise<T> {
  const response = await fetch(`${apiRoot}${action}?lang=${pageLanguage()}`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${encodeURIComponent(token())}` },
    // Under the site's no-referrer policy, some browsers would send "Origin: null".
    referrerPolicy: 'strict-origin',
    body,
  }).catch(() => undefined);
  if (!response) throw new Error(t('live.unreachable'));
  if (response.status === 401) {
    storage.writeTab('live.token', '');
    inControl.value = false;
    throw new Error(t('live.tokenRejected'));
  }
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

export async function checkToken(): Promise<void> {
  if (token() === '') return;
  try {
    await post('menu');
    inControl.value = true;
    notice.value = '';
  } catch (error) {
    showError(error);
  }
}
