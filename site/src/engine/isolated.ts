// Runs a student's code in a worker of its own, which is discarded afterward. Code that exhausts
// memory or time cannot harm the page or its simulator.

/** The tests of a correct function take a few seconds on a slow phone. */
const timeLimitMs = 30_000;
const memoryLimit = 512 * 2 ** 20; // bytes

/** Why the code was stopped. The kinds are those of a Tester in core/course/exercise. */
export interface Stopped {
  kind: 'memory' | 'timeout' | 'crash';
  detail?: string;
}

export interface WorkerResponse {
  id: number;
  json?: string;
  error?: string;
}

/** The error of a worker that has reached its limit. */
export const outOfMemory = 'out of memory';

function explain(error: string): Stopped {
  const isMemory = /out of memory|out of range|stack|recursion/i.test(error);
  return isMemory ? { kind: 'memory' } : { kind: 'crash', detail: error };
}

function orPanic(json: string): string | Stopped {
  const { panic } = JSON.parse(json) as { panic?: { message: string } };
  return panic ? explain(panic.message) : json;
}

/** Makes one call on a new worker. It rejects only if the simulator cannot be loaded there. */
export function callOnce(
  worker: Worker,
  wasm: string,
  op: string,
  args: unknown,
): Promise<string | Stopped> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return new Promise<string | Stopped>((resolve, reject) => {
    worker.onerror = (e) => reject(new Error(e.message || 'worker'));
    worker.onmessage = ({ data: { id, json, error } }: MessageEvent<WorkerResponse>) => {
      if (id > 0) {
        // Go exits without a response if it cannot get memory.
        resolve(json ? orPanic(json) : explain(error ?? outOfMemory));
      } else if (error !== undefined) {
        reject(new Error(error));
      } else {
        timer = setTimeout(() => resolve({ kind: 'timeout' }), timeLimitMs);
        worker.postMessage({ id: 1, op, args: JSON.stringify(args) });
      }
    };
    worker.postMessage({ id: 0, op: 'init', args: JSON.stringify({ wasm, memoryLimit }) });
  }).finally(() => {
    clearTimeout(timer);
    worker.terminate();
  });
}
