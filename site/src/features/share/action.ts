// Connects the Share button and shortcut to the current page's handler.

import { signal } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';

const handler = signal<(() => void) | undefined>(undefined);

export function setShareHandler(onShare: () => void): void {
  handler.value = onShare;
}

export function share(): void {
  handler.value?.();
}

export function shareButton(): Content {
  if (!handler.value) return nothing;
  return html`<button data-action="share" @click=${share}>${t('share.title')}</button>`;
}

/** The same button for the header, where a narrow screen shows only its icon. */
export function headerShareButton(): Content {
  if (!handler.value) return nothing;
  return html`<button
    class="header-button share-button"
    data-action="share"
    aria-haspopup="dialog"
    @click=${share}
  >
    ${icon('share')} <span>${t('share.title')}</span>
  </button>`;
}
