// Parses trace files, and reports syntax errors with their line number.

import { decodeTrace, Recording } from '../../engine/recording.ts';
import { t } from '../../lib/i18n.ts';

function parseJSON(text: string, lineOffset: number): unknown {
  try {
    return JSON.parse(text);
  } catch (e) {
    const at = /position (\d+)/.exec((e as Error).message)?.[1];
    throw new Error(
      t('trace.badLine', {
        n: lineOffset + text.slice(0, Number(at ?? 0)).split('\n').length,
        why: (e as Error).message,
      }),
    );
  }
}

/** Parses a single JSON object, or JSON Lines with a header followed by one event per line. */
export function parseTraceFile(text: string): Recording {
  const lines = text.split('\n');
  const [first, second] = lines.filter((line) => line.trim() !== '');
  if (!first?.startsWith('{') || !second?.startsWith('{')) {
    return new Recording(decodeTrace(parseJSON(text, 0)));
  }
  const [head, ...events] = lines.flatMap((line, i) => (line.trim() ? [parseJSON(line, i)] : []));
  return new Recording(decodeTrace({ ...(head as object), events }));
}
