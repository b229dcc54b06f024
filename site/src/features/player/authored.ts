// Renders the HTML that site/render generates from the authors' Markdown. Never pass it text from a
// trace, a link or the reader.

import { html, render, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';

export function authoredText(markup: string): TemplateResult {
  // Browsers would otherwise break a short name such as orders-0 at its hyphen.
  const unbroken = markup.replace(/<code>(?=[^<]{1,20}<)/g, '<code class="unbroken">');
  return html`<div class="step-text">${unsafeHTML(unbroken)}</div>`;
}

export function plainText(markup: string): string {
  const element = document.createElement('div');
  render(unsafeHTML(markup), element);
  return element.textContent.trim();
}
