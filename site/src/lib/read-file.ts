// Turns a file that the reader has chosen into text, as package core/input does for the command line.

/** Why a file could not be read. */
export class FileError extends Error {
  readonly kind: 'tooLarge' | 'damagedGzip';

  constructor(kind: FileError['kind']) {
    super(kind);
    this.kind = kind;
  }
}

/** About 400,000 partitions in a dump. A larger file would exhaust the tab's memory. */
export const maxFileBytes = 100 << 20;

async function decompress(file: Blob): Promise<Blob> {
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  const chunks: BlobPart[] = [];
  for (let size = 0; size <= maxFileBytes;) {
    const { done, value } = await reader.read().catch(() => {
      throw new FileError('damagedGzip');
    });
    if (done) return new Blob(chunks);
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  throw new FileError('tooLarge');
}

/** Reads UTF-8, or UTF-16 with a byte order mark, which may be compressed with gzip. A lone CR becomes LF. */
export async function readFile(file: Blob): Promise<string> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const plain = first === 0x1f && second === 0x8b ? await decompress(file) : file;
  if (plain.size > maxFileBytes) throw new FileError('tooLarge');
  // Unlike Blob.text, FileReader goes by the byte order mark.
  const reader = new FileReader();
  return new Promise((resolve, reject) => {
    reader.onload = () => resolve((reader.result as string).replace(/\r(?!\n)/g, '\n'));
    reader.onerror = () => reject(reader.error);
    reader.readAsText(plain);
  });
}
