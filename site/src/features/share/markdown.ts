// Exports trace events as a Markdown table.

import type { TraceEvent } from '../../gen/trace.ts';
import { describeEvent, formatSeconds } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';

function escapeCell(text: string): string {
  return text.replace(/\|/g, '\\|').replace(/\n/g, ' ');
}

function tableRow(...cells: string[]): string {
  return `| ${cells.map(escapeCell).join(' | ')} |\n`;
}

export function toMarkdown(name: string, hash: string, events: readonly TraceEvent[]): string {
  const rows = events.map((event) => {
    const time = formatSeconds(event.timeMs);
    return tableRow(String(event.index), time, event.thread, event.name, describeEvent(event));
  });
  return [
    `# ${name}\n\n${t('share.markdownHeader', { n: events.length, hash })}\n\n`,
    tableRow('event', 'time (s)', 'thread', 'name', t('share.markdownDescription')),
    tableRow('--:', '--:', '--', '--', '--'),
    ...rows,
  ].join('');
}
