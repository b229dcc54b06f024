// Keeps a bug page's step in its address (#s=N, from 1), for a reload, a link or a change of language.

import { effect } from '@preact/signals-core';
import { replaceFragment } from '../../lib/fragment.ts';
import { player } from '../../state/player.ts';

function openFragment(): void {
  const number = /^#s=(\d+)/.exec(location.hash)?.[1];
  // Any other fragment, such as the skip link's, names an element.
  if (number || !location.hash) player.goTo(Number(number ?? 1) - 1);
}

/** Opens the linked step. From then on, the address follows the player without adding to the history. */
export function syncAddress(): void {
  openFragment();
  addEventListener('hashchange', openFragment);
  effect(() => replaceFragment(player.index.value > 0 ? `#s=${player.index.value + 1}` : ''));
}
