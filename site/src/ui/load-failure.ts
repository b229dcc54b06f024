// Tells the reader that a download has failed. The message for a page that cannot start is in its
// HTML, because the translations may be what is missing; see app/load-guard.ts.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../lib/i18n.ts';

/** Hides the message if the guard is the only script that has failed. */
export function confirmLoad(): void {
  document.documentElement.dataset.load ??= 'ok';
}

function isOutdated(): boolean {
  return document.documentElement.dataset.load === 'outdated';
}

/** Throws if the guard has found the browser too old for the player. The page already says so. */
export function requireSupportedBrowser(): void {
  if (isOutdated()) throw new Error('the player needs the Popover API and :has()');
}

export function showLoadFailure(error: unknown): void {
  console.warn(error);
  if (!isOutdated()) document.documentElement.dataset.load = 'failed';
  document.querySelector('.load-failure')!.scrollIntoView();
}

/** Renders the ways out of a failed download. After a new deployment, retrying it cannot help. */
export function recoveryButtons(): TemplateResult {
  const onePage = document.querySelector<HTMLAnchorElement>('.load-failure [rel=alternate]');
  return html`<button class="box" @click=${() => location.reload()}>${t('shell.reload')}</button>
    ${onePage ? html`<a class="one-page-link" href=${onePage.href}>${t('lesson.onePage')}</a>` : nothing}`;
}
