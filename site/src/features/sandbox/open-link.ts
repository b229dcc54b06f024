// Opens the sandbox on the run or topic in a link, or on the one that it showed before a reload.

import { effect, signal } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { currentFragment, rememberFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import {
  type HistoryEntry,
  hasCommand,
  isClockEntry,
  loadRecording,
} from '../../session/history.ts';
import {
  currentEntry,
  enqueue,
  historyEntries,
  runTopic,
  session,
  working,
} from '../../session/session.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { decodeRunLink, linkParameters, maxLinkBytes } from '../share/run-link.ts';
import { clearOutdatedAddress, keepAddress } from './address.ts';
import { openDefaultCluster, presets, showRun } from './clusters.ts';
import { mayShare } from './secrets.ts';
import { finalHash, historyFragment, saveScript } from './share.ts';

/** Browsers limit how often a page may change its history entry. */
const clockSaveMs = 900;

/** The end of the run in a shared link, which is where the link opens. */
const sharedEntry = signal<HistoryEntry | undefined>(undefined);

async function replayLink(params: URLSearchParams): Promise<void> {
  // The reader's own work is in the history entry instead.
  const isShared = currentFragment() === location.hash;
  const linked = await decodeRunLink(params);
  if (!linked) throw new Error(t('sandbox.badLink'));
  if (linked === 'tooLarge')
    throw new Error(t('sandbox.linkTooLarge', { limit: maxLinkBytes >> 20 }));
  const error = await showRun(await engine.openRun(linked.run), linked.history);
  sharedEntry.value = isShared ? currentEntry.value : undefined;
  const expected = params.get('c');
  await loadRecording(currentEntry.value!);
  const actual = finalHash(currentEntry.value!);
  // A hash that has lost its end says nothing about the version.
  const differs = expected && !actual.startsWith(expected);
  if (differs || error)
    notice.value = [differs && t('sandbox.differs'), error].filter(Boolean).join(' ');
}

/** Falls back to the default cluster if the page's URL has no usable run. */
export async function openLink(): Promise<void> {
  const params = linkParameters(currentFragment());
  if (params.has('k')) await enqueue(() => replayLink(params).finally(keepAddress));
  const topic = presets[0]!.topics?.find(({ id }) => id === params.get('topic'));
  if (topic || !session.value) openDefaultCluster();
  if (topic) void runTopic(topic);
  void enqueue(async () => keepAddress());
}

function acceptOffer(): void {
  sharedEntry.value = undefined;
  player.goTo(0);
  player.play();
  // The offer is about to disappear, and would take the focus with it.
  document.querySelector<HTMLElement>('[data-action="play"]')?.focus();
}

/** Offers to play a shared run from its start, until the reader has done so or has changed the run. */
export function playFromStartOffer(): Content {
  const isUnchanged = sharedEntry.value && sharedEntry.value === currentEntry.value;
  if (!isUnchanged || player.playing.value || player.index.value === 0) return nothing;
  return html`<button class="primary" data-action="play-from-start" @click=${acceptOffer}>
    ${icon('run')} ${t('sandbox.playFromStart')}
  </button>`;
}

function startOver(): void {
  notice.value = '';
  openDefaultCluster();
  document.querySelector<HTMLElement>('[data-action="play"]')?.focus();
}

/** Offers the script and a fresh start, if the run has reached the limit on its length. */
export function fullRunOffer(): Content {
  const entry = currentEntry.value;
  if (!entry?.full) return nothing;
  return html`<p class="button-row">
    <button class="primary" data-action="start-over" @click=${startOver}>${t('home.reset')}</button>
    <button class="box" @click=${async () => (await mayShare()) && saveScript(entry)}>
      ${t('sandbox.saveFullScript')}
    </button>
  </p>`;
}

/** Keeps the reader's work across a reload, the browser's Back button and a change of language. */
export function rememberRun(): void {
  let seen: HistoryEntry | undefined;
  let saved = { atMs: 0 };
  effect(() => {
    const entry = currentEntry.value;
    // The reader may leave as soon as a command shows, so it is saved at once, and again with its trace's hash.
    void entry?.recording.value;
    // While a link is opening, the run on the screen belongs to another history entry.
    if (!entry || (working.value && entry === seen)) return;
    seen = entry;
    if (!working.value) clearOutdatedAddress();
    const isRecent = Date.now() - saved.atMs < clockSaveMs;
    if (isClockEntry(entry) && player.playing.value && isRecent) return;
    const saving = { atMs: Date.now() };
    saved = saving;
    // The default cluster opens faster without a replay, and a ZooKeeper dump may be confidential.
    const isUntouched = !historyEntries.value.some(hasCommand) && session.value?.opening?.scene;
    if (isUntouched || entry.inputs.tree) {
      rememberFragment(undefined);
      return;
    }
    void historyFragment().then((fragment) => {
      if (saved === saving) rememberFragment(fragment);
    });
  });
}
