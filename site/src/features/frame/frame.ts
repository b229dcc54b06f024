// The frame around every interactive page: skip link, header and error messages.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { closeButton } from '../../ui/controls.ts';
import { crashCard } from '../../ui/engine-status.ts';
import { recoveryButtons } from '../../ui/load-failure.ts';
import type { Content } from '../../ui/template.ts';
import { type HeaderSlots, header } from './header.ts';

/** Moves the focus past the header without changing the URL fragment, which holds page state. */
function skipLink(): TemplateResult {
  const skip = (e: Event): void => {
    e.preventDefault();
    const target = document.getElementById('headline') ?? document.querySelector('main');
    target?.setAttribute('tabindex', '-1');
    target?.focus();
  };
  return html`<a class="skip" href="#stage" @click=${skip}>${t('shell.skip')}</a>`;
}

function noticeBar(): TemplateResult {
  const dismiss = (): void => {
    notice.value = '';
  };
  const isDownload = notice.value === t('error.download');
  const recovery = isDownload ? html`<p class="button-row">${recoveryButtons()}</p>` : nothing;
  const content = html`<div><span>${notice.value}</span>${recovery}</div>
    ${closeButton(dismiss)}`;
  return html`<div class="notice" role="alert">${notice.value ? content : nothing}</div>`;
}

function crashReport(): Content {
  const card = crashCard();
  return card ? html`<div class="panic-report">${card}</div>` : nothing;
}

/** Renders a page. `content` must include the main landmark and an element with the ID "stage". */
export function pageFrame(slots: HeaderSlots, content: Content): TemplateResult {
  return html`${skipLink()} ${header(slots)} ${content} ${noticeBar()} ${crashReport()}`;
}

export function errorPage(message: string): TemplateResult {
  return pageFrame(
    { title: '', isListed: true },
    html`<main id="stage"><p class="loading" role="alert">${message}</p></main>`,
  );
}
