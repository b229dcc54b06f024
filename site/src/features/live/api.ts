// Requests to the cluster's process, and the token that authorizes them.

import { signal } from '@preact/signals-core';
import { t } from '../../lib/i18n.ts';
import { isEmbedded, pageConfig } from '../../lib/page-config.ts';
import { notice, showError } from '../../state/notice.ts';

export const apiRoot = `${pageConfig.siteRoot}live/api/`;
const storageKey = 'controllerscope.live.token';

/** Whether the server has accepted the token. */
export const inControl = signal(false);
let token = '';

/** Keeps the token for the life of the tab. Without an argument, it restores the saved one. */
function rememberToken(value?: string): void {
  token = value ?? token;
  try {
    if (value === undefined) token = sessionStorage.getItem(storageKey) ?? '';
    else sessionStorage.setItem(storageKey, value);
  } catch {
    // Without storage, the token lasts until the page is reloaded.
  }
}

/** Moves the token out of the address bar, which may be on a projector. */
export function takeToken(): void {
  if (isEmbedded) return; // The surrounding site could trick the reader into clicking.
  rememberToken(new URLSearchParams(location.hash.slice(1)).get('token') ?? undefined);
  history.replaceState(null, '', location.pathname + location.search);
}

export async function post<T>(action: 'menu' | 'complete' | 'execute', body = ''): Promise<T> {
  const response = await fetch(apiRoot + action, {
    method: 'POST',
    headers: { Authorization: `Bearer ${encodeURIComponent(token)}` },
    // Under the site's no-referrer policy, some browsers would send "Origin: null".
    referrerPolicy: 'strict-origin',
    body,
  }).catch(() => undefined);
  if (!response) throw new Error(t('live.unreachable'));
  if (response.status === 401) {
    rememberToken('');
    inControl.value = false;
    throw new Error(t('live.tokenRejected'));
  }
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

export async function checkToken(): Promise<void> {
  if (token === '') return;
  try {
    await post('menu');
    inControl.value = true;
    notice.value = '';
  } catch (error) {
    showError(error);
  }
}
