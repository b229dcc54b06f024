// Draws a decision as a table with a column for each broker: an election, or the cache beside what was just read.

import { nothing, svg } from 'lit-html';
import { Check, X } from 'lucide';
import type { Cell, Column, Table } from '../../../gen/diagram.ts';
import { clamp } from '../geometry.ts';
import { icon } from '../icons.ts';
import { type Body, centeredText, largest, PADDING, REGULAR } from '../panels/body.ts';
import { box, text } from '../shapes.ts';
import { lineHeight, textWidth, wrap } from '../text.ts';
import { minWidth } from '../widths.ts';

const MAX_COLUMN_WIDTH = 210;
const MARK_SIZE = 18;

export function layoutTable(versions: Table[], width: number): Body<Table | undefined> {
  const isWide = width >= minWidth.largeTable;
  const [size, inset] = isWide ? [16, 7] : [14, 3];
  const inner = width - 2 * PADDING;
  const columns = versions.flatMap((table) => table.columns ?? []);
  const count = largest(versions.map((table) => table.columns?.length ?? 0));
  const labelWidth = largest(
    versions.flatMap(({ rows }) => rows.map((row) => textWidth(row, { size }) + inset)),
  );
  const pitch = Math.min(MAX_COLUMN_WIDTH, (inner - labelWidth) / count);
  const room = pitch - 2 * inset;
  const left = (width - labelWidth - count * pitch) / 2;

  const value = (cell: Cell) => wrap(cell.text, { size, bold: isWide }, room);
  const name = ({ title }: Column) =>
    wrap(versions[0]!.namesInCells ? '' : title, { size, bold: true }, room);
  const verdict = ({ verdict = '', decisive = false }: Column) =>
    wrap(verdict, { size, bold: decisive }, pitch - inset);
  const title = (table: Table) => wrap(table.title, { size, bold: true }, inner);
  const note = (table: Table) => wrap(table.note ?? '', REGULAR, inner);

  const top = 7 + largest(versions.map((table) => title(table).height));
  const nameTop = top + (columns.some(({ rank }) => rank) ? lineHeight(REGULAR) : 2);
  const nameHeight = largest(columns.map((column) => name(column).height));
  const cellHeight = (cell: Cell): number => value(cell).height + (cell.answer ? 1 : 3 * inset);
  const rowHeight = largest(columns.flatMap(({ cells }) => cells.map(cellHeight)));
  const rowTop = (row: number): number => nameTop + nameHeight + 1 + row * rowHeight;
  const verdictTop = rowTop(largest(versions.map(({ rows }) => rows.length - 1)));
  const bottom = verdictTop + largest(columns.map((column) => verdict(column).height)) + 2;

  /** As `turn` goes from 0 to 1, the column is examined from top to bottom. */
  const drawColumn = (column: Column, index: number, turn: number, isSkipped: boolean) => {
    const x = left + labelWidth + (index + 0.5) * pitch;
    const shown = Math.floor(turn * (column.cells.length + 2));
    const isDecided = shown > column.cells.length;
    const isDecisive = isDecided && Boolean(column.decisive);
    const isExamined = 0 < turn && turn < 1;
    const drawCell = (cell: Cell, row: number) => {
      const at = { x: x - MARK_SIZE / 2, y: rowTop(row) + rowHeight / 2 };
      if (cell.answer) return icon(cell.answer === 'yes' ? Check : X, at, `inside-${cell.answer}`);
      const chip = {
        x: x - room / 2,
        y: rowTop(row) + inset / 2,
        width: room,
        height: rowHeight - inset,
      };
      return svg`<g class="inside-cell ${cell.absent ? 'is-absent' : ''}">
        ${cell.text ? box(chip, 6) : nothing}${centeredText(value(cell), chip)}
      </g>`;
    };
    const frame = { x: x - pitch / 2 + 1, y: top, width: pitch - 2, height: bottom - top };
    return svg`<g class="inside-column ${isDecisive ? 'is-decisive' : ''} ${isSkipped ? 'is-skipped' : ''}">
      ${isDecisive || isExamined ? box(frame, 9) : nothing}
      ${text(wrap(column.rank ?? '', REGULAR), { x, y: top + 2 }, 'middle', 'panel-muted')}
      ${text(name(column), { x, y: nameTop }, 'middle')} ${column.cells.slice(0, shown).map(drawCell)}
      ${isDecided ? text(verdict(column), { x, y: verdictTop }, 'middle', 'inside-verdict') : nothing}
    </g>`;
  };

  return {
    height: bottom + largest(versions.map((table) => note(table).height)) + 8,
    draw(before, after, progress) {
      if (!after) return svg``;
      const { rows, turns = 0, columns = [] } = after;
      const position =
        JSON.stringify(before) === JSON.stringify(after) ? Infinity : progress * turns;
      const turnOf = (i: number): number =>
        i < turns ? clamp(position - i, 0, 1) : Number(position >= turns);
      const labelTop = (row: number): number =>
        row === 0 ? nameTop : rowTop(row - 1) + (rowHeight - lineHeight({ size })) / 2;
      return svg`
        ${text(title(after), { x: left, y: 5 })}
        ${rows.map((row, i) => text(wrap(row, { size }), { x: left, y: labelTop(i) }, 'start', 'panel-muted'))}
        ${columns.map((column, i) => drawColumn(column, i, turnOf(i), turns > 0 && i >= turns && position >= turns))}
        ${position >= turns ? text(note(after), { x: left, y: bottom + 3 }, 'start', 'panel-muted') : nothing}`;
    },
  };
}
