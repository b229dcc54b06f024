// Renders the tables of the Details view. A table follows the search box, marks the rows that the
// step changed, and starts with its most relevant rows if it is long.
//
// To add a table, return another `Table` from one of the *-tables.ts files, and add its labels to
// the ui catalogs. If it needs a value that takes Kafka's rules to compute, add that to Summary in
// core/trace/view, so that the rule exists only once. A table must also work without the summary,
// which is missing until the simulator has loaded.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { type MessageKey, t } from '../../lib/i18n.ts';
import { type Content, classNames } from '../../ui/template.ts';
import type { Position } from './position.ts';
import { inspected, matchesSearch, type Path, searchText } from './selection.ts';

/** A value that the reader can select in order to inspect `path`. */
export interface Link {
  text: string;
  path: Path;
  /** The fields that the text is made from, if that is not all of `path`. */
  sources?: Path[];
  /** Whether it is a copy that differs from ZooKeeper. */
  isStale?: boolean | undefined;
  warning?: string;
}

export type Cell = Link | string | number | undefined;

export interface Row {
  cells: Cell[];
  /** A minor row is hidden until it changes or the reader asks for more. */
  minor?: boolean;
}

export interface Table {
  title: MessageKey;
  columns: string[];
  rows: Row[];
}

const initialRows = 30;
const rowsPerClick = 100;

/** The row limits of the tables that the reader has expanded. */
const limits = signal<Partial<Record<MessageKey, number>>>({});

const pathKey = (path: Path): string => path.join('\n');
const isLink = (cell: Cell): cell is Link => typeof cell === 'object';
const cellText = (cell: Cell): string => (isLink(cell) ? cell.text : String(cell ?? ''));

/** Returns the paths that the step has changed so far, with their ancestors. */
function changedPaths({ recording, from, at }: Position): Set<string> {
  const changed = new Set<string>();
  for (let i = from + 1; i <= at; i++) {
    for (const { path } of recording.event(i)?.diff ?? []) {
      for (let n = 2; n <= path.length; n++) changed.add(pathKey(path.slice(0, n)));
    }
  }
  return changed;
}

/** Picks the rows of a collapsed table: warnings, then changes, then the rest. Keeps their order. */
export function relevantRows(rows: Row[], changed: ReadonlySet<string>): Row[] {
  const having = (test: (link: Link) => unknown): Row[] =>
    rows.filter((row) => row.cells.filter(isLink).some(test));
  const ranked = new Set([
    ...having((link) => link.isStale || link.warning),
    ...having((link) => changed.has(pathKey(link.path))),
    ...rows.filter((row) => !row.minor || searchText.value),
  ]);
  const kept = new Set([...ranked].slice(0, initialRows));
  return rows.filter((row) => kept.has(row));
}

export function tablesView(position: Position, tables: Table[]): TemplateResult {
  const changed = changedPaths(position);
  const views = tables.map((table) => tableView(table, changed));
  if (views.every((view) => view === nothing)) {
    return html`<p class="details-note">${t('details.empty')}</p>`;
  }
  return html`<p class="details-note">
      ${t('details.tableLegend')} <span class="details-changed">${t('details.changedLegend')}</span>
    </p>
    ${views}`;
}

function tableView({ title, columns, rows }: Table, changed: Set<string>): Content {
  const matching = rows.filter((row) => matchesSearch(row.cells.map(cellText).join(' ')));
  if (matching.length === 0) return nothing;
  const limit = limits.value[title] ?? 0;
  const shown = limit ? matching.slice(0, limit) : relevantRows(matching, changed);
  const rowView = ({ cells: [first, ...rest] }: Row): TemplateResult =>
    html`<tr>
      <th scope="row">${cellView(first, changed)}</th>
      ${rest.map((cell, i) => {
        const label = cellText(cell) ? columns[i + 1] : nothing;
        return html`<td data-label=${label}>${cellView(cell, changed)}</td>`;
      })}
    </tr>`;
  return html`<table data-table=${title}>
      <caption>
        ${t(title)}
      </caption>
      <thead>
        <tr>
          ${columns.map((column) => html`<th scope="col">${column}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${shown.map(rowView)}
      </tbody>
    </table>
    ${moreButton(matching.length - shown.length, () => {
      limits.value = { ...limits.value, [title]: limit + rowsPerClick };
    })}`;
}

export function moreButton(hidden: number, onClick: () => void): Content {
  if (hidden <= 0) return nothing;
  return html`<button class="details-more" @click=${onClick}>
    ${t('details.more', { n: hidden })}
  </button>`;
}

/** Lets a path or a class name wrap between its words instead of in the middle of one. */
export function breakable(text: string): TemplateResult[] {
  return text.split(/(?=\/)|(?<=[a-z]{3})(?=[A-Z])/).map((part) => html`${part}<wbr />`);
}

function cellView(cell: Cell, changed: Set<string>): Content {
  if (!isLink(cell)) return html`<span>${breakable(cellText(cell))}</span>`;
  if (!cell.text) return nothing;
  const key = pathKey(cell.path);
  const { path, sources = [path], isStale = false } = cell;
  const selected =
    typeof inspected.value === 'object' && String(inspected.value.sources) === String(sources);
  const warning = isStale ? t('details.differs') : cell.warning;
  return html`<button
    class=${classNames({ 'details-value': true, 'details-changed': changed.has(key) })}
    title=${changed.has(key) ? t('details.changed') : nothing}
    aria-pressed=${selected}
    @click=${() => {
      inspected.value = { path, sources, isStale };
    }}
  >
    <span>${breakable(cell.text)}</span>
    ${warning ? html`<b class="details-warning">${warning}</b>` : nothing}
  </button>`;
}
