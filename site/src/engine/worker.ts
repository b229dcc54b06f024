// The web worker that hosts the simulator. A request is {id, op, args}, and its response is
// {id, json} or {id, error}. The Go program exports one function per op on the global
// `controllerscope` object; each takes and returns a JSON string. Progress is reported as {bytes} during the
// download, and as {states} by the model checker.

import 'wasm_exec';
import type { ConfigureRequest } from '../gen/api.ts';
import { memoryLimit, softMemoryLimit } from '../gen/limits.ts';
import { outOfMemory, type WorkerOptions } from './isolated.ts';

type Call = (json: string) => string;

interface WorkerScope {
  Go: new () => {
    env: Record<string, string>;
    importObject: WebAssembly.Imports;
    run(i: WebAssembly.Instance): Promise<void>;
  };
  controllerscope?: Record<string, Call>;
  onmessage: ((e: MessageEvent<{ id: number; op: string; args: string }>) => void) | null;
  postMessage(message: unknown): void;
}

const scope = globalThis as unknown as WorkerScope;

/** Reports how much of a response has arrived, in bytes after decompression. */
async function reportDownload(response: Response): Promise<void> {
  const reader = response.body!.getReader();
  let bytes = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    bytes += chunk.value.length;
    scope.postMessage({ bytes });
  }
}

/** Downloads and compiles the module, even if the host serves it with the wrong MIME type. */
async function instantiate(
  url: string,
  imports: WebAssembly.Imports,
): Promise<WebAssembly.Instance> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`core.wasm: HTTP ${response.status}`);
  // Count the bytes of a clone, because browsers cache compiled code only for the original response.
  // If the download fails, compiling the original throws the error.
  reportDownload(response.clone()).catch(() => undefined);
  if (response.headers.get('content-type')?.startsWith('application/wasm')) {
    return (await WebAssembly.instantiateStreaming(response, imports)).instance;
  }
  return (await WebAssembly.instantiate(await response.arrayBuffer(), imports)).instance;
}

/**
 * Makes the program fail once its memory exceeds the limit. Go reports each growth before it touches the
 * new pages, so a huge allocation costs only address space.
 */
function limitMemory(imports: WebAssembly.Imports, size: () => number): void {
  const [runtime, name] = [imports.gojs!, 'runtime.resetMemoryDataView'];
  const onGrowth = runtime[name] as (stackPointer: number) => void;
  runtime[name] = (stackPointer: number): void => {
    if (size() > memoryLimit) throw new Error(outOfMemory);
    onGrowth(stackPointer);
  };
}

async function init(options: WorkerOptions): Promise<void> {
  const go = new scope.Go();
  const size = (): number => (instance.exports.mem as WebAssembly.Memory).buffer.byteLength;
  if (options.isLimited) {
    limitMemory(go.importObject, size);
    go.env.GOMEMLIMIT = String(softMemoryLimit);
  }
  const instance = await instantiate(options.wasm, go.importObject);
  void go.run(instance);
  if (!scope.controllerscope) {
    throw new Error('core.wasm: the controllerscope API was not registered');
  }
  const onProgress = (states: number): void => scope.postMessage({ states });
  Object.assign(scope.controllerscope, { onProgress });
  const settings: ConfigureRequest = { language: options.language };
  scope.controllerscope.configure!(JSON.stringify(settings));
}

/** Calls that arrive during the download wait for this. */
let initialized: Promise<void> | undefined;

scope.onmessage = async (e) => {
  const { id, op, args } = e.data;
  try {
    if (op === 'init') initialized = init(JSON.parse(args));
    await initialized;
    const call = op === 'init' ? () => '{}' : scope.controllerscope?.[op];
    if (!call) throw new Error(`core.wasm: unknown operation ${op}`);
    scope.postMessage({ id, json: call(args) });
  } catch (err) {
    scope.postMessage({ id, error: err instanceof Error ? err.message : String(err) });
  }
};
