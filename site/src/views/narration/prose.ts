// Renders the plain text that the simulator writes.

import { html, type TemplateResult } from 'lit-html';

/** A partition name, a short list of brokers, a duration, or a numbered broker or epoch. */
const unbreakable =
  /(\b\w{1,16}-\d+\b|\[[\d, ]{1,16}\]|\b\d+ (?:ms|s|min)\b|(?:[Bb]roker|epoch) \d+)/;

function keepTogether(text: string, marked?: Set<string>): unknown[] {
  return text.split(unbreakable).map((part, i) => {
    if (i % 2 === 0) return part;
    const broker = /^broker (\d+)$/i.exec(part)?.[1];
    if (!marked || !broker || marked.has(broker))
      return html`<span class="unbroken">${part}</span>`;
    marked.add(broker);
    return html`<span class="unbroken phrase" data-part="broker:${broker}">${part}</span>`;
  });
}

/**
 * Renders plain text in which `code` is set in backticks. Given the brokers that earlier text has
 * marked as phrases, it marks the first mention of each other one, and adds it.
 */
export function withCode(text: string, marked?: Set<string>): TemplateResult {
  return html`${text.split('`').map((part, i) => (i % 2 ? html`<code>${part}</code>` : keepTogether(part, marked)))}`;
}
