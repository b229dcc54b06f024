// Renders a highlighted Go function, below its name and links to its counterparts in Kafka. A
// statement that serves a fix or a guard is folded, unless the run has made it act.

import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Code, KafkaLink, Listing, Switch } from '../../gen/code.ts';
import { t } from '../../lib/i18n.ts';
import { screenReaderText } from '../../ui/controls.ts';
import { type Content, classNames } from '../../ui/template.ts';
import { breakable } from '../details/table.ts';
import { commandsFor, type Switches } from './choices.ts';

export function kafkaLinks(methods: KafkaLink[]): Content {
  if (methods.length === 0) return nothing;
  const link = ({ name, url }: KafkaLink, i: number): TemplateResult =>
    html`${i > 0 ? ', ' : ''}<a href=${url} target="_blank" rel="noreferrer"
        >${breakable(name)}</a
      >`;
  return html`<p>${t('code.kafka')} ${methods.map(link)}</p>`;
}

/** Says what a statement that Kafka does not have is for, given the commands that make it act. */
function switchLabel({ guard }: Switch, commands: string[]): string {
  if (commands.length === 0) return t(guard ? 'code.guard' : 'code.fix');
  return t(guard ? 'code.guardOff' : 'code.fixOn', { commands: commands.join(', ') });
}

export function listingView(
  code: Code,
  listing: Listing,
  methods: KafkaLink[],
  state: Switches,
): TemplateResult {
  const source = code.functions[listing.function]!;
  const numbers = source.html.map((_, i) => source.line + i);
  const switchAt = (number: number): Switch | undefined =>
    source.switches?.find(({ first, last }) => first <= number && number <= last);
  const line = (number: number): TemplateResult => {
    const tracing = source.tracing?.includes(number);
    const marked = !tracing && !switchAt(number) && listing.marked?.includes(number);
    return html`<div class="code-line ${classNames({ marked, tracing })}">
      <span class="code-number" aria-hidden="true">${number}</span>
      ${marked ? screenReaderText(t('code.marked')) : nothing}
      <code lang="en" translate="no">${unsafeHTML(source.html[number - source.line])}</code>
    </div>`;
  };
  const lineOrFold = (number: number): Content => {
    const statement = switchAt(number);
    if (!statement) return line(number);
    if (number > statement.first) return nothing;
    const commands = commandsFor(statement, state);
    const active = commands.length > 0;
    return html`<details class="code-switch ${classNames({ active })}" ?open=${active}>
      <summary>${switchLabel(statement, commands)}</summary>
      ${numbers.filter((other) => switchAt(other) === statement).map(line)}
    </details>`;
  };
  return html`<section class="code-listing">
    <header>
      <h2>${breakable(listing.function)}</h2>
      <span class="code-file">${source.file}</span>
      ${source.isFix ? html`<p class="code-fix">${t('code.fixFunction')}</p>` : kafkaLinks(methods)}
    </header>
    ${numbers.map(lineOrFold)}
  </section>`;
}
