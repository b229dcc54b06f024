// Adds glossary tooltips to the cluster view and glossary links to captions.

import { html, type TemplateResult } from 'lit-html';
import { fetchText } from '../../lib/fetch.ts';
import { appRoot, pageConfig } from '../../lib/page-config.ts';
import { afterRender } from '../../ui/template.ts';
import { type Glossary, hideStaleTooltip, initTooltips, termTooltip } from '../../ui/tooltip.ts';
import { glossaryLinker } from '../../views/details/caption.ts';

/** The glossary term for each kind of element. The first match wins. */
const termsBySelector: [selector: string, term: string][] = [
  ['.watch-icon.unwatched', 'lost-watch'],
  ['.watch-icon', 'watch'],
  ['.ephemeral', 'ephemeral'],
  ['.row .version', 'version'],
  ['.zxid', 'zxid'],
  ['.controller-status', 'controller-epoch'],
  ['.heading-zookeeper', 'znode'],
  ['.heading-controller', 'context'],
  ['.heading-requests', 'leader-and-isr'],
  ['.heading-brokers', 'broker'],
  ['.sessions .meta', 'session'],
  ['.queue > span:first-child', 'event-queue'],
  ['.thread-card .head', 'event-thread'],
  ['.icon.star', 'leader'],
  ['.icon.shield', 'fencing'],
];

/** Labels that are made focusable so that keyboard users can reach their tooltips. */
const focusableLabels = [
  '.heading-zookeeper',
  '.heading-controller',
  '.heading-requests',
  '.heading-brokers',
  '.sessions .meta',
  '.queue > span:first-child',
].join(', ');

let glossary: Glossary | undefined;

/** Whether the glossary request has finished, successfully or not. */
export let glossarySettled = false;

function matchesPath(pattern: string, path: string): boolean {
  const [expected, actual] = [pattern.split('/'), path.split('/')];
  return (
    expected.length === actual.length &&
    expected.every((word, i) => word === '*' || word === actual[i])
  );
}

function tooltipEntries(el: Element): [string, string][] {
  const term = (id: string): [string, string][] => {
    const entry = glossary?.terms[id];
    return entry ? [[entry.name, entry.text]] : [];
  };
  if (glossary && el.matches('a.term')) return termTooltip(el, glossary);
  const match = termsBySelector.find(([selector]) => el.matches(selector));
  if (match) return term(match[1]);
  const row = el.closest<HTMLElement>('.row[data-path]');
  const path = row?.dataset.path ?? '';
  const znode = glossary?.znodes.find((entry) => matchesPath(entry.path, path));
  if (!row || !znode) return [];
  return [
    [path, znode.text],
    ...(row.querySelector('.ephemeral') ? term('ephemeral') : []),
    ...watchEntries(term, row),
  ];
}

function watchEntries(
  term: (id: string) => [string, string][],
  row: HTMLElement,
): [string, string][] {
  if (row.querySelector('.watch-icon.unwatched')) return term('lost-watch');
  if (row.querySelector('.watch-icon')) return term('watch');
  return [];
}

const wordCharacter = /\w/;

/** Returns a function that links the first occurrence of each term to the glossary. */
function createLinker(glossary: Glossary): (text: string, known: Set<string>) => TemplateResult {
  const ids = new Map(
    Object.entries(glossary.terms).flatMap(([id, entry]) =>
      (entry.aliases ?? []).map((word) => [word.toLowerCase(), id] as const),
    ),
  );
  const words = [...ids.keys()]
    .sort((a, b) => b.length - a.length)
    .map((word) => word.replace(/[^\w\s-]/g, '\\$&'));
  const pattern = new RegExp(words.join('|'), 'gi');
  const isInsideWord = (text: string, at: number): boolean =>
    wordCharacter.test(text[at - 1] ?? '') && wordCharacter.test(text[at] ?? '');
  return (text, known) => {
    const result: TemplateResult[] = [];
    let from = 0;
    for (const match of text.matchAll(pattern)) {
      const id = ids.get(match[0].toLowerCase())!;
      const end = match.index + match[0].length;
      if (known.has(id) || isInsideWord(text, match.index) || isInsideWord(text, end)) continue;
      known.add(id);
      result.push(
        html`${text.slice(from, match.index)}<a
            class="term"
            href="${pageConfig.home}glossary/#${id}"
            >${match[0]}</a
          >`,
      );
      from = end;
    }
    return html`${result}${text.slice(from)}`;
  };
}

export async function initGlossary(): Promise<void> {
  initTooltips(
    [
      ...termsBySelector.map(([selector]) => selector),
      '.row[data-path] .name',
      '.row[data-path] .cell-value',
      'a.term',
    ].join(', '),
    tooltipEntries,
  );
  afterRender.push(() => {
    appRoot.querySelectorAll(focusableLabels).forEach((el) => {
      if (!el.hasAttribute('tabindex')) el.setAttribute('tabindex', '0');
    });
    hideStaleTooltip();
  });
  try {
    glossary = JSON.parse(await fetchText(pageConfig.glossary)) as Glossary;
    glossaryLinker.value = createLinker(glossary);
  } catch {
    // The page works without tooltips.
  }
  glossarySettled = true;
}
