// The entries of the result list: documents that match a query, or the messages in a pasted log.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Finding, Loop, Names, Occurrences, Summary } from '../../gen/logs.ts';
import type { Document } from '../../gen/search.ts';
import { t } from '../../lib/i18n.ts';
import type { Content } from '../../ui/template.ts';
import { withCode } from '../../views/narration/prose.ts';
import { excerpt } from './search-index.ts';

export interface Result {
  /** Relative to the home page. */
  href: string;
  content: TemplateResult;
}

function highlighted(text: string, pattern: RegExp): (string | TemplateResult)[] {
  return text.split(pattern).map((part, i) => (i % 2 === 1 ? html`<mark>${part}</mark>` : part));
}

export function documentResult(found: Document, pattern: RegExp): Result {
  const isAnswer = found.kind === 'term' || found.kind === 'metric';
  const content = html`<b>${highlighted(found.title, pattern)}</b>
    <span class="meta">${found.context ?? t(`search.kind.${found.kind}`)}</span>
    <p>${highlighted(isAnswer ? found.text : excerpt(found.text, pattern), pattern)}</p>`;
  return { href: found.href, content };
}

function nameList(label: 'logs.brokers' | 'logs.partitions', list: Names): string | undefined {
  if (!list.shown) return undefined;
  let names = list.shown.join(', ');
  if (list.more) {
    names = t(list.atLeast ? 'logs.atLeastMore' : 'logs.more', { names, count: list.more });
  }
  return t(label, { names });
}

function frequency({ count, first = '', last = '' }: Loop): string {
  const period = first === last ? first : t('logs.period', { first, last });
  return [t('logs.times', { count }), period].filter(Boolean).join(' · ');
}

function occurrences(o: Occurrences, loop?: Loop): TemplateResult {
  const facts = [
    loop?.count !== o.count && frequency(o),
    loop && t('logs.loop', { frequency: frequency(loop) }),
    nameList('logs.brokers', o.brokers),
    nameList('logs.partitions', o.partitions),
  ];
  return html`<p>${facts.filter(Boolean).join(' · ')}</p>
    <p><samp lang="en">${o.example}</samp></p>`;
}

function findingResult(finding: Finding, details: Content): Result {
  const { id, title, severity, brief, meaning, check } = finding;
  const explanation = html`<p class="search-answer">${withCode(meaning)}</p>
    <p class="search-answer">${withCode(t('logs.check', { text: check }))}</p>
    ${details}`;
  const content = html`<b>${title}</b>
    <span class="log-severity" data-severity=${severity}>${t(`logs.severity.${severity}`)}</span>
    ${brief ? html`<p>${frequency(finding)}</p>` : explanation}`;
  return { href: `logs/#${id}`, content };
}

/**
 * Unrecognized fatal errors come right after data loss, and the other unrecognized warnings before the
 * harmless messages, since they may be the worst. The entries for `errors` explain those warnings, so
 * they precede them.
 */
export function logResults(summary: Summary, errors: Result[]): Result[] {
  const { lines, findings = [], unrecognized = [], moreUnrecognized: count } = summary;
  const unknown = unrecognized.map((o, i) => ({
    href: 'logs/',
    content: html`<b>${t(o.fatal ? 'search.unrecognizedFatal' : 'search.unrecognized')}</b>
      <span class="meta">${o.level}</span> ${occurrences(o)}
      ${count && i === unrecognized.length - 1 ? html`<p>${t('logs.moreUnrecognized', { count })}</p>` : nothing}`,
  }));
  const known = findings.map((f) => findingResult(f, lines > 1 ? occurrences(f, f.loop) : nothing));
  const serious = findings.filter(({ severity }) => severity !== 'harmless').length;
  const losses = findings.filter(({ severity }) => severity === 'loss').length;
  const fatal = unrecognized.filter((o) => o.fatal).length;
  if (unknown.length === 0) return [...known, ...errors];
  return [
    ...known.slice(0, losses),
    ...unknown.slice(0, fatal),
    ...known.slice(losses, serious),
    ...errors,
    ...unknown.slice(fatal),
    ...known.slice(serious),
  ];
}

/** Says how much of a log was understood. */
export function logStatus(summary: Summary): string {
  const { lines, warnings, recognizedWarnings, findings, uneventful } = summary;
  return [
    t('logs.read', { count: lines }),
    warnings > 0 && t('logs.recognized', { recognized: recognizedWarnings, count: warnings }),
    warnings === 0 && !findings && t('logs.nothing'),
    uneventful && t('logs.uneventful'),
    t('logs.caveat'),
  ]
    .filter(Boolean)
    .join(' ');
}
