// Renders a highlighted Go function, below its name and links to its counterparts in Kafka.

import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Code, KafkaLink, Listing } from '../../gen/code.ts';
import { t } from '../../lib/i18n.ts';
import { screenReaderText } from '../../ui/controls.ts';
import { type Content, classNames } from '../../ui/template.ts';
import { breakable } from '../details/table.ts';

export function kafkaLinks(methods: KafkaLink[]): Content {
  if (methods.length === 0) return nothing;
  const link = ({ name, url }: KafkaLink, i: number): TemplateResult =>
    html`${i > 0 ? ', ' : ''}<a href=${url} target="_blank" rel="noreferrer"
        >${breakable(name)}</a
      >`;
  return html`<p>${t('code.kafka')} ${methods.map(link)}</p>`;
}

export function listingView(code: Code, listing: Listing, methods: KafkaLink[]): TemplateResult {
  const source = code.functions[listing.function]!;
  const line = (markup: string, i: number): TemplateResult => {
    const number = source.line + i;
    const tracing = source.tracing?.includes(number);
    const marked = !tracing && listing.marked?.includes(number);
    return html`<div class="code-line ${classNames({ marked, tracing })}">
      <span class="code-number" aria-hidden="true">${number}</span>
      ${marked ? screenReaderText(t('code.marked')) : nothing}
      <code lang="en" translate="no">${unsafeHTML(markup)}</code>
    </div>`;
  };
  return html`<section class="code-listing">
    <header>
      <h2>${breakable(listing.function)}</h2>
      <span class="code-file">${source.file}</span>
      ${kafkaLinks(methods)}
    </header>
    ${source.html.map(line)}
  </section>`;
}
