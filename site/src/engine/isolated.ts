// Runs a student's code in a worker of its own, which is discarded afterward. Code that exhausts
// memory or time cannot harm the page or its simulator.

import { stallLimitMs, timeLimitMs } from '../gen/limits.ts';
import { DownloadError } from '../lib/fetch.ts';

/** Why the code was stopped. The kinds are those of a Tester in core/course/exercise. */
export interface Stopped {
  kind: 'memory' | 'timeout' | 'crash';
  detail?: string;
}

/** The arguments of a worker's first request, "init". */
export interface WorkerOptions {
  wasm: string;
  /** The language of the simulator's errors. */
  language: string;
  isLimited?: boolean;
}

export interface WorkerResponse {
  id: number;
  json?: string;
  error?: string;
  /** A progress report has only one of these, and no other fields. */
  states?: number;
  bytes?: number;
}

/** Lets a caller follow and cancel a test. */
export interface Monitor {
  signal: AbortSignal;
  onProgress: (states: number) => void;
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

/** Makes one call on a new worker. It rejects if it is canceled or the simulator cannot be loaded. */
export function callOnce(
  worker: Worker,
  options: WorkerOptions,
  op: string,
  args: unknown,
  monitor?: Monitor,
): Promise<string | Stopped> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let deadline = Infinity;
  return new Promise<string | Stopped>((resolve, reject) => {
    const restartTimer = (): void => {
      clearTimeout(timer);
      const delay = Math.min(stallLimitMs, deadline - performance.now());
      timer = setTimeout(() => resolve({ kind: 'timeout' }), delay);
    };
    monitor?.signal.addEventListener('abort', () => reject(monitor.signal.reason));
    worker.onerror = (e) => reject(new DownloadError(e.message));
    worker.onmessage = ({ data }: MessageEvent<WorkerResponse>) => {
      const { id, json, error, states, bytes } = data;
      if (bytes !== undefined) return;
      if (states !== undefined) {
        restartTimer();
        monitor?.onProgress(states);
      } else if (id > 0) {
        // Go exits without a response if it cannot get memory.
        resolve(json ? orPanic(json) : explain(error ?? outOfMemory));
      } else if (error !== undefined) {
        reject(new DownloadError(error));
      } else {
        deadline = performance.now() + timeLimitMs;
        restartTimer();
        worker.postMessage({ id: 1, op, args: JSON.stringify(args) });
      }
    };
    const limited: WorkerOptions = { ...options, isLimited: true };
    worker.postMessage({ id: 0, op: 'init', args: JSON.stringify(limited) });
  }).finally(() => {
    clearTimeout(timer);
    worker.terminate();
  });
}
