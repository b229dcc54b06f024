// The client for the WebAssembly simulator, which runs in a web worker (worker.ts). The types of its
// requests and responses are generated from the Go package wasm/api.

import { effect, signal } from '@preact/signals-core';
import type * as api from '../gen/api.ts';
import type { Message, Scene, Show } from '../gen/diagram.ts';
import type { Screen } from '../gen/exercise.ts';
import type { Summary as LogSummary } from '../gen/logs.ts';
import type { Summary } from '../gen/state.ts';
import type { Trace } from '../gen/trace.ts';
import { DownloadError } from '../lib/fetch.ts';
import { pageLanguage, t } from '../lib/i18n.ts';
import { scriptURLPolicy } from '../lib/trusted-types.ts';
import type { StateDocument } from './document.ts';
import { callOnce, type Monitor, type WorkerOptions, type WorkerResponse } from './isolated.ts';

export type * from '../gen/api.ts';

export type Status =
  | { phase: 'off' | 'loading' | 'ready' }
  // The Go program has exited, which it does without a word if it cannot get memory.
  | { phase: 'stopped' }
  | { phase: 'failed'; reason: string }
  | { phase: 'panic'; panic: api.PanicReport };

export const status = signal<Status>({ phase: 'off' });
/** How much of the WASM file has been downloaded, in bytes after decompression. */
export const downloadedBytes = signal(0);
/** Whether the page is waiting for the simulator. Preparing a spare run does not count. */
export const busy = signal(false);
/** Whether the simulator has been replaying a run for long enough that the reader would notice. */
export const replaying = signal(false);
const noticeableMs = 80;

let worker: Worker | undefined;
const trustWorkerURL = scriptURLPolicy('simulator-worker');
let lastRequestID = 0;
const pendingRequests = new Map<
  number,
  { op: string; resolve: (json: string) => void; reject: (e: Error) => void }
>();
let urls = { worker: '', wasm: '' };

function newWorker(): Worker {
  return new Worker(trustWorkerURL(urls.worker), { type: 'module' });
}

function workerOptions(): WorkerOptions {
  return { wasm: urls.wasm, language: pageLanguage() };
}

/**
 * Starts the worker and loads the simulator in the background. Progress is reported by `status`.
 */
export function start(workerURL: string, wasmURL: string): void {
  if (worker) return; // Search may have needed it before the page did.
  // The URLs are relative to the page, but a worker would resolve them against its own.
  const absolute = (url: string): string => new URL(url, location.href).href;
  urls = { worker: absolute(workerURL), wasm: absolute(wasmURL) };
  downloadedBytes.value = 0;
  status.value = { phase: 'loading' };
  try {
    worker = newWorker();
  } catch (e) {
    status.value = { phase: 'failed', reason: (e as Error).message };
    return;
  }
  worker.onerror = (e) => fail(e.message || 'worker');
  worker.onmessage = (e: MessageEvent<WorkerResponse>) => {
    if (e.data.bytes !== undefined) {
      downloadedBytes.value = e.data.bytes;
      return;
    }
    const { id, json, error } = e.data;
    // A running program puts even its errors and panics in a response.
    if (json === undefined)
      return status.value.phase === 'loading' ? fail(error ?? 'init') : stop();
    const call = pendingRequests.get(id);
    pendingRequests.delete(id);
    updateBusy();
    call?.resolve(json);
  };
  send('init', workerOptions()).then(
    () => {
      if (status.value.phase === 'loading') status.value = { phase: 'ready' };
    },
    (e: Error) => fail(e.message),
  );
}

async function reach(...phases: Status['phase'][]): Promise<void> {
  let unsubscribe: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    unsubscribe = effect(() => {
      if (phases.includes(status.value.phase)) resolve();
    });
  });
  unsubscribe?.();
}

/** Resolves once the simulator is ready, which may take a retry by the reader. */
export function ready(): Promise<void> {
  return reach('ready');
}

/** Resolves once the simulator has loaded or failed to load. */
export function settled(): Promise<void> {
  return reach('ready', 'failed', 'stopped', 'panic');
}

export function restart(): void {
  worker?.terminate();
  worker = undefined;
  // A request that never settled would block the command queue forever.
  rejectPendingRequests(new Error('the simulator was restarted'));
  loaded = undefined;
  lastTask = Promise.resolve();
  start(urls.worker, urls.wasm);
}

function updateBusy(): void {
  busy.value = [...pendingRequests.values()].some(({ op }) => op !== 'prepare');
}

function rejectPendingRequests(error: Error): void {
  for (const call of pendingRequests.values()) call.reject(error);
  pendingRequests.clear();
  busy.value = false;
}

function fail(reason: string): void {
  // The request to initialize is among those rejected, and must not replace the reason.
  if (status.value.phase === 'failed') return;
  rejectPendingRequests(new DownloadError(reason));
  status.value = { phase: 'failed', reason };
}

function stop(): void {
  if (status.value.phase === 'failed') return;
  worker?.terminate(); // which frees its memory
  rejectPendingRequests(new Error(t('engine.stopped')));
  status.value = { phase: 'stopped' };
}

function send(op: string, args: unknown): Promise<string> {
  const [target, current] = [worker, status.peek()];
  if (current.phase === 'failed') return Promise.reject(new DownloadError(current.reason));
  if (current.phase === 'stopped') return Promise.reject(new Error(t('engine.stopped')));
  if (!target) return Promise.reject(new Error('the simulator has not been started'));
  const id = ++lastRequestID;
  return new Promise((resolve, reject) => {
    pendingRequests.set(id, { op, resolve, reject });
    updateBusy();
    target.postMessage({ id, op, args: JSON.stringify(args) });
  });
}

/** The request and response of each method. */
interface Methods {
  load: [api.LoadRequest, api.LoadResponse];
  open: [api.RunFile, api.OpenResponse];
  identify: [api.IdentifyRequest, api.IdentifyResponse];
  export: [api.Inputs, api.RunFile];
  act: [api.ActRequest, api.ActResponse];
  prepare: [api.PrepareRequest, api.PrepareResponse];
  trace: [api.TraceRequest, Trace];
  actions: [api.ActionsRequest, api.ActionsResponse];
  intercept: [api.InterceptRequest, api.MessageMenu];
  split: [api.SplitRequest, string[]];
  check: [api.RunFile, object];
  redact: [api.RunFile, api.RedactResponse];
  suspect: [api.RunFile, string[]];
  narrate: [api.NarrateRequest, api.NarratedStep[]];
  why: [api.WhyRequest, api.WhyResponse];
  scene: [api.SceneRequest, Scene];
  beat: [api.BeatRequest, api.BeatResponse];
  summarize: [api.SummarizeRequest, Summary];
  diagnose: [api.DiagnoseRequest, api.DiagnoseResponse];
  explain: [api.ExplainRequest, LogSummary];
  exercise: [api.ExerciseRequest, Screen];
  draw: [api.DrawRequest, api.DrawResponse];
  submit: [api.SubmitRequest, api.SubmissionFile];
  resume: [api.SubmissionFile, api.ResumeResponse];
}

/** Calls the simulator. Errors and panics in the response are thrown. */
async function call<M extends keyof Methods>(op: M, args: Methods[M][0]): Promise<Methods[M][1]> {
  const result = JSON.parse(await send(op, args)) as Methods[M][1] & api.ErrorResponse;
  if (result.panic) {
    status.value = { phase: 'panic', panic: result.panic };
    throw new Error(result.panic.message);
  }
  if (result.error !== undefined) throw new Error(result.error);
  return result;
}

/** The simulator's current run. */
let loaded: Pick<api.ActResponse, 'inputs' | 'eventCount'> | undefined;
let lastTask: Promise<unknown> = Promise.resolve();

/** Runs tasks one at a time, so that no caller replaces the loaded run while another uses it. */
function exclusive<T>(task: () => Promise<T>): Promise<T> {
  const result = lastTask.then(task);
  lastTask = result.catch(() => undefined);
  return result;
}

/** Awaits a call that may have to run a script from its start. */
async function replay<T>(response: Promise<T>): Promise<T> {
  const timer = setTimeout(() => {
    replaying.value = true;
  }, noticeableMs);
  try {
    return await response;
  } finally {
    clearTimeout(timer);
    replaying.value = false;
  }
}

/** Awaits a call about an event of the current run. Only the last event needs no replay. */
function atEvent<T>(event: number, response: Promise<T>): Promise<T> {
  return event === loaded!.eventCount - 1 ? response : replay(response);
}

function makeCurrent<T extends api.LoadResponse>(execute: () => Promise<T>): Promise<T> {
  return exclusive(async () => {
    loaded = undefined;
    const result = await execute();
    loaded = { inputs: result.inputs, eventCount: result.eventCount };
    return result;
  });
}

/** Executes a run and makes it the current one. */
export function openRun(run: api.Inputs): Promise<api.LoadResponse> {
  return makeCurrent(() => call('load', run));
}

/** Does the same with the text of a script file or a trace. */
export function openFile(text: string): Promise<api.OpenResponse> {
  return makeCurrent(() => call('open', { text }));
}

/** Throws the first syntax error of a script file, without running it. */
export async function checkScript(text: string): Promise<void> {
  await call('check', { text });
}

/** As in dump.SampleBytes. Sending all of a large file would take seconds. */
const sampleLength = 64 << 10;

/** Recognizes a file by its text. */
export async function identify(text: string): Promise<api.IdentifyResponse['kind']> {
  return (await call('identify', { sample: text.slice(0, sampleLength) })).kind;
}

/** Returns the text of a script file that repeats a run. */
export async function scriptFile(run: api.Inputs): Promise<string> {
  return (await call('export', run)).text;
}

/** One attempt at a part, with the empty fields that the simulator leaves out. */
export type PartWork = Required<Omit<api.SparsePartWork, 'shown'>> & {
  shown?: api.ShownScore;
};

/** A name and a class code, which select the variant of each exercise. */
export type Identity = Pick<api.PartRequest, 'student' | 'class'>;

/**
 * Explains a dump or, if it holds several clusters and `chroot` is empty, lists their chroots. The
 * files may also include describe output and server.properties.
 */
export function diagnose(
  files: api.TextFile[],
  chroot: string,
  kafkaVersion: string,
): Promise<api.DiagnoseResponse> {
  return call('diagnose', { files, chroot, kafkaVersion, language: pageLanguage() });
}

/** Explains the messages in one or more lines of Kafka's logs. */
export function explainLog(text: string): Promise<LogSummary> {
  return call('explain', { text, language: pageLanguage() });
}

/** Replays and grades a part of an exercise, without changing the current run. Code is left out. */
export function presentPart(
  identity: Identity,
  exercise: object,
  part: string,
  work: PartWork,
): Promise<Screen> {
  const language = pageLanguage();
  return call('exercise', { ...identity, exercise, part, work: { ...work, code: '' }, language });
}

/** Like presentPart, but for the code of a programming task, which it tests in a disposable worker. */
export async function testCode(
  identity: Identity,
  exercise: object,
  part: string,
  work: PartWork,
  monitor?: Monitor,
): Promise<Screen> {
  const request = { ...identity, exercise, part, work, language: pageLanguage() };
  const result = await callOnce(newWorker(), workerOptions(), 'exercise', request, monitor);
  if (typeof result !== 'string') return call('exercise', { ...request, stopped: result });
  const screen = JSON.parse(result) as Screen & api.ErrorResponse;
  if (screen.error !== undefined) throw new Error(screen.error);
  return screen;
}

/** Chooses the variant for another attempt, given the draws whose answers have been revealed. */
export async function nextDraw(
  identity: Identity,
  exercise: object,
  part: string,
  revealed: number[],
): Promise<number> {
  return (await call('draw', { ...identity, exercise, part, revealed })).draw;
}

/** Returns the contents of the file that a student hands in. */
export async function submissionFile(
  header: Omit<api.SubmitRequest, 'work'>,
  work: api.SubmittedWork[],
): Promise<string> {
  return (await call('submit', { ...header, work })).file;
}

/** Parses such a file. Returns undefined if this release cannot read its format. */
export async function readSubmission(file: string): Promise<api.Submission | undefined> {
  return (await call('resume', { file })).submission;
}

/** Makes `run` the current run, without transferring its trace. */
async function ensureLoaded(run: api.Inputs): Promise<void> {
  const current = loaded?.inputs;
  if (
    current?.script === run.script &&
    current.seed === run.seed &&
    current.setup === run.setup &&
    current.tree === run.tree &&
    JSON.stringify(current.props) === JSON.stringify(run.props)
  ) {
    return;
  }
  loaded = undefined;
  loaded = await replay(call('load', { ...run, omitTrace: true }));
}

/** Runs a command after event `base`. The new events are available from `traceAfter`. */
export function execute(run: api.Inputs, base: number, command: string): Promise<api.ActResponse> {
  return exclusive(async () => {
    await ensureLoaded(run);
    const result = await atEvent(base, call('act', { base, command }));
    loaded = result;
    return result;
  });
}

/** Brings the spare of whichever run is current a little closer to an event. Reports whether it is ready. */
export async function prepareSpare(at: number): Promise<boolean> {
  return (await call('prepare', { at })).done;
}

/** Returns a trace that holds only the events after the given one; see Recording.branch. */
export function traceAfter(run: api.Inputs, after: number): Promise<Trace> {
  return exclusive(async () => {
    await ensureLoaded(run);
    return call('trace', { after });
  });
}

/** Returns the commands of a script, for `execute`. A shell command may span several lines. */
export function splitScript(script: string): Promise<string[]> {
  return call('split', { script });
}

/** Replaces the secrets in commands for a run with placeholders that the run has for no other secret. */
export function redactScript(run: api.Inputs, text: string): Promise<api.RedactResponse> {
  return exclusive(async () => {
    await ensureLoaded(run);
    return call('redact', { text });
  });
}

/** Returns the lines of a script that may hold a secret. */
export function suspectLines(text: string): Promise<string[]> {
  return exclusive(() => call('suspect', { text }));
}

/** Derives values from any state, whether or not it belongs to the current run. */
export function summarize(doc: StateDocument): Promise<Summary> {
  const state = doc.pack(); // The document may change before the task runs.
  return exclusive(() => call('summarize', { state }));
}

/** Lists the ways to delay or drop a message of the cluster diagram. */
export function intercept(run: api.Inputs, { event, kind }: Message): Promise<api.MessageMenu> {
  return exclusive(async () => {
    await ensureLoaded(run);
    return call('intercept', { event, kind });
  });
}

/** Lists the pending actions and legal commands after the given event. */
export function availableActions(
  run: api.Inputs,
  eventIndex: number,
  options: Omit<api.ActionsRequest, 'at'> = {},
): Promise<api.ActionsResponse> {
  return exclusive(async () => {
    await ensureLoaded(run);
    return atEvent(eventIndex, call('actions', { at: eventIndex, ...options }));
  });
}

/** Explains the events after index `from`. The first step describes the state at that point. */
export function narrate(run: api.Inputs, from: number): Promise<api.NarratedStep[]> {
  return exclusive(async () => {
    await ensureLoaded(run);
    return call('narrate', { from, language: pageLanguage() });
  });
}

/** Explains the last change, up to event `at`, of the fields that a value is made from. */
export function why(
  run: api.Inputs,
  at: number,
  paths: (readonly string[])[],
): Promise<api.WhyResponse> {
  return exclusive(async () => {
    await ensureLoaded(run);
    const sources = paths.map((path) => [...path]);
    return call('why', { at, sources, language: pageLanguage() });
  });
}

/** Builds the diagram of the events after index `from`, up to and including `to`. */
export function scene(run: api.Inputs, from: number, to: number, show: Show): Promise<Scene> {
  return exclusive(async () => {
    await ensureLoaded(run);
    return call('scene', { from, to, show, language: pageLanguage() });
  });
}

/** Builds the beat that follows an event and a virtual time, in a run that is narrated after `from`. */
export function beat(
  run: api.Inputs,
  request: Omit<api.BeatRequest, 'language'>,
): Promise<api.BeatResponse> {
  return exclusive(async () => {
    await ensureLoaded(run);
    return call('beat', { ...request, language: pageLanguage() });
  });
}
