// Encodes and decodes shareable links to a sandbox simulation and, optionally, its command history.
// The data is in the URL fragment, which no server sees.

import type * as engine from '../../engine/client.ts';

async function transform(
  bytes: Uint8Array,
  stream: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const result = new Blob([bytes as Uint8Array<ArrayBuffer>])
    .stream()
    .pipeThrough(stream as unknown as ReadableWritablePair<Uint8Array, Uint8Array>);
  return new Uint8Array(await new Response(result as BodyInit).arrayBuffer());
}

function encodeBase64URL(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

function decodeBase64URL(text: string): Uint8Array {
  return Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0));
}

/** A run. With a history, `run` is its root and `current` is the index of the entry to show. */
export interface LinkedRun {
  run: engine.Inputs;
  history?: SerializedEntry[] | undefined;
  current?: number;
}

/**
 * Returns a fragment with the version (v), seed, compressed payload (k) and final state hash (c).
 */
export async function encodeRunLink(
  { run, history, current }: LinkedRun,
  hash: string,
): Promise<string> {
  const { setup, script, seed } = run;
  const payload: unknown[] = [setup, script];
  // The third item is a dump. Only older links have one, because dumps may be confidential.
  if (history) payload.push(null, history, current);
  const packed = await transform(
    new TextEncoder().encode(JSON.stringify(payload)),
    new CompressionStream('deflate-raw'),
  );
  return `#v=${history ? 2 : 1}&seed=${seed}&k=${encodeBase64URL(packed)}&c=${hash}`;
}

function isHistory(list: unknown): list is SerializedEntry[] {
  return (
    Array.isArray(list) &&
    list.length > 0 &&
    list.every(
      (entry: unknown, i) =>
        Array.isArray(entry) &&
        entry.length === 5 &&
        Number.isInteger(entry[0]) &&
        (i === 0 ? entry[0] === -1 : entry[0] >= 0 && entry[0] < i) &&
        Number.isInteger(entry[1]) &&
        entry.slice(2).every((field) => typeof field === 'string'),
    )
  );
}

/** Decodes a fragment's parameters, or returns undefined if they are invalid. */
export async function decodeRunLink(params: URLSearchParams): Promise<LinkedRun | undefined> {
  let payload: unknown;
  try {
    payload = JSON.parse(
      new TextDecoder().decode(
        await transform(
          decodeBase64URL(params.get('k') ?? ''),
          new DecompressionStream('deflate-raw'),
        ),
      ),
    );
  } catch {
    return undefined;
  }
  if (!Array.isArray(payload)) return undefined;
  const [setup, script, tree, history, current] = payload as unknown[];
  const hasHistory = params.get('v') === '2';
  if (
    !(hasHistory
      ? isHistory(history) && Number.isInteger(current)
      : params.get('v') === '1' && history === undefined)
  ) {
    return undefined;
  }
  if (
    typeof (setup ?? '') !== 'string' ||
    typeof (script ?? '') !== 'string' ||
    typeof (tree ?? '') !== 'string'
  ) {
    return undefined;
  }
  const run: engine.Inputs = {
    setup: (setup ?? '') as string,
    script: (script ?? '') as string,
    seed: Number(params.get('seed')) || 1,
    ...(tree == null ? {} : { tree: tree as string }),
  };
  return hasHistory
    ? { run, history: history as SerializedEntry[], current: current as number }
    : { run };
}

/** A sandbox history entry. `parent` is an index into the list, or -1 for the root. */
export type SerializedEntry = [
  parent: number,
  base: number,
  line: string,
  followUp: string,
  name: string,
];
