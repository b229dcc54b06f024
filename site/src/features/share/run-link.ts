// Encodes and decodes shareable links to a sandbox simulation and, optionally, its command history.
// The data is in the URL fragment, which no server sees.

import type * as engine from '../../engine/client.ts';
import type { SerializedEntry } from '../../session/history.ts';

/**
 * Raise this when the payload, a command or the hash of a state changes its meaning, and migrate the
 * links of earlier releases when decoding them.
 */
const linkVersion = 5;

/** The limit of a script (input.Script in Go). A link can unpack to a thousand times its length. */
export const maxLinkBytes = 16 << 20;

/** Returns undefined as soon as the result exceeds `maxBytes`. */
async function transform(
  bytes: Uint8Array,
  stream: CompressionStream | DecompressionStream,
  maxBytes = Infinity,
): Promise<Blob | undefined> {
  const reader = new Blob([bytes as Uint8Array<ArrayBuffer>])
    .stream()
    .pipeThrough(stream)
    .getReader();
  const chunks: BlobPart[] = [];
  for (let size = 0; size <= maxBytes;) {
    const { done, value } = await reader.read();
    if (done) return new Blob(chunks);
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  return undefined;
}

/** Parses a sandbox link's fragment, without the punctuation that a sentence may have left at its end. */
export function linkParameters(fragment: string): URLSearchParams {
  const pairs = [...new URLSearchParams(fragment.slice(1))];
  const last = pairs.pop()?.map((text) => /^[\w-]*/.exec(text)![0]);
  return new URLSearchParams(last ? [...pairs, last] : []);
}

function encodeBase64URL(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

function decodeBase64URL(text: string): Uint8Array {
  return Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0));
}

/** A run. With a history, `run` is its root. */
export interface LinkedRun {
  run: engine.Inputs;
  history?: SerializedEntry[] | undefined;
}

/**
 * Returns a fragment with the version (v), seed, compressed payload (k) and final state hash (c).
 */
export async function encodeRunLink({ run, history }: LinkedRun, hash: string): Promise<string> {
  const { setup, script, seed } = run;
  const payload: unknown[] = [setup, script];
  if (history) payload.push(history);
  const packed = await transform(
    new TextEncoder().encode(JSON.stringify(payload)),
    new CompressionStream('deflate-raw'),
  );
  const encoded = encodeBase64URL(new Uint8Array(await packed!.arrayBuffer()));
  return `#v=${linkVersion}&seed=${seed}&k=${encoded}&c=${hash}`;
}

function isHistory(list: unknown): list is SerializedEntry[] {
  return (
    Array.isArray(list) &&
    list.length > 0 &&
    list.every(
      (entry: unknown, i) =>
        Array.isArray(entry) &&
        entry.length === 4 &&
        Number.isInteger(entry[0]) &&
        (i === 0 ? entry[0] === -1 : entry[0] >= 0 && entry[0] < i) &&
        Number.isInteger(entry[1]) &&
        entry.slice(2).every((field) => typeof field === 'string'),
    )
  );
}

/** Decodes a fragment's parameters, or returns undefined if they are invalid. */
export async function decodeRunLink(
  params: URLSearchParams,
): Promise<LinkedRun | 'tooLarge' | undefined> {
  if (Number(params.get('v')) !== linkVersion) return undefined;
  let payload: unknown;
  try {
    const packed = decodeBase64URL(params.get('k') ?? '');
    const json = await transform(packed, new DecompressionStream('deflate-raw'), maxLinkBytes);
    if (!json) return 'tooLarge';
    payload = JSON.parse(await json.text());
  } catch {
    return undefined;
  }
  if (!Array.isArray(payload)) return undefined;
  const [setup, script, history] = payload as unknown[];
  if (typeof setup !== 'string' || typeof script !== 'string') return undefined;
  const seed = params.get('seed') ?? '';
  const run = { setup, script, seed: /^\d+$/.test(seed) ? Number(seed) : 1 };
  if (history === undefined) return { run };
  return isHistory(history) ? { run, history } : undefined;
}
