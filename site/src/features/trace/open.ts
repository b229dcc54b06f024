// Opens trace files in the browser. Nothing is uploaded.

import { signal } from '@preact/signals-core';
import { decodeTrace, Recording } from '../../engine/recording.ts';
import { t } from '../../lib/i18n.ts';
import { cursor, recordings } from '../../state/cursor.ts';
import { goToEvent } from '../../state/navigation.ts';
import { notice } from '../../state/notice.ts';
import { type Divergence, findDivergence } from './divergence.ts';
import { expectedEvents } from './regression.ts';

/** An open trace. `address` is its path on this site, or empty for a local file. */
export interface OpenTrace {
  name: string;
  address: string;
  recording: Recording;
  verified: '' | 'same' | 'differs';
}

export const openTrace = signal<OpenTrace | undefined>(undefined);

export interface ComparedTrace {
  name: string;
  recording: Recording;
  divergence: Divergence | undefined;
}

export const comparedTrace = signal<ComparedTrace | undefined>(undefined);

/** Parses JSON and reports errors with their line number. */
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
function parseTraceFile(text: string): Recording {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  if (lines.length < 2 || !lines[0]!.startsWith('{') || !lines[1]!.startsWith('{')) {
    return new Recording(decodeTrace(parseJSON(text, 0)));
  }
  const [head, ...steps] = lines.map(parseJSON);
  return new Recording(decodeTrace({ ...(head as object), steps }));
}

function openText(name: string, text: string, address = '', forComparison = false): boolean {
  try {
    const trace: OpenTrace = { name, address, recording: parseTraceFile(text), verified: '' };
    notice.value = '';
    if (forComparison && openTrace.value) {
      comparedTrace.value = {
        name,
        recording: trace.recording,
        divergence: findDivergence(openTrace.value.recording, trace.recording),
      };
      return true;
    }
    comparedTrace.value = undefined;
    expectedEvents.value = [];
    openTrace.value = trace;
    recordings.value = [trace.recording];
    goToEvent(0);
    return true;
  } catch (e) {
    notice.value = t('trace.cannotOpen', { name, why: e instanceof Error ? e.message : String(e) });
    return false;
  }
}

export async function openTraceFile(file: File | undefined, forComparison = false): Promise<void> {
  if (file) openText(file.name, await file.text(), '', forComparison);
}

/** Opens one of the site's own traces. Other URLs are rejected. */
export async function openSiteTrace(
  siteRoot: string,
  path: string,
  name: string,
): Promise<boolean> {
  if (!/^a\/[\w.-]+\.json$/.test(path)) {
    notice.value = t('trace.foreignLink');
    return false;
  }
  const response = await fetch(siteRoot + path);
  if (!response.ok) {
    notice.value = t('trace.cannotOpen', { name: path, why: `HTTP ${response.status}` });
    return false;
  }
  return openText(name, await response.text(), path);
}

export function showEvent(i: number): void {
  if (i >= 0) goToEvent(i);
  else goToEvent(cursor.value);
}
