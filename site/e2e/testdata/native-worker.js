// Replaces src/engine/worker.ts, and has the test process answer the calls. See simulator_test.go.

const worker = crypto.randomUUID();

async function call(method, body) {
  const query = new URLSearchParams({ worker, method });
  const response = await fetch(`${location.pathname}?${query}`, { method: 'POST', body });
  return response.text();
}

async function answer({ id, op, args }) {
  const json = await (op === 'init'
    ? call('configure', JSON.stringify({ language: JSON.parse(args).language }))
    : call(op, args));
  postMessage({ id, json });
}

let lastAnswer = Promise.resolve();

globalThis.onmessage = async (event) => {
  const { op, args } = event.data;
  // Only the real worker can limit a student's code. It replaces this handler.
  if (op === 'init' && JSON.parse(args).isLimited) {
    await import(`${location.pathname}?wasm`);
    globalThis.onmessage(event);
    return;
  }
  lastAnswer = lastAnswer.then(() => answer(event.data));
};
