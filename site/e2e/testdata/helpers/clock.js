// Replacements for the browser's timing functions, which put the test in control of time.

const realTimers = { setTimeout, clearTimeout };
const timers = new Map();
let lastTimer = 1e6; // Keeps fake timer IDs apart from real ones.

Object.assign(e2e, {
  /** Runs animation frames at once instead of at 60 Hz, because tests render thousands. */
  useImmediateFrames() {
    const { port1, port2 } = new MessageChannel();
    const callbacks = new Map();
    let lastFrame = 0;
    port1.onmessage = ({ data: id }) => {
      const callback = callbacks.get(id);
      callbacks.delete(id);
      callback?.(performance.now());
    };
    globalThis.requestAnimationFrame = (callback) => {
      callbacks.set(++lastFrame, callback);
      port2.postMessage(lastFrame);
      return lastFrame;
    };
    globalThis.cancelAnimationFrame = (id) => callbacks.delete(id);
  },

  /** Makes performance.now return e2e.now, which only the test advances. */
  freezeClock() {
    e2e.now = 1000;
    performance.now = () => e2e.now;
  },

  /** Makes new timeouts wait for fireTimers. */
  useFakeTimers() {
    globalThis.setTimeout = (callback, delay) => {
      timers.set(++lastTimer, { callback, delay });
      return lastTimer;
    };
    globalThis.clearTimeout = (id) =>
      timers.delete(id) || realTimers.clearTimeout.call(globalThis, id);
  },

  useRealTimers() {
    Object.assign(globalThis, realTimers);
  },

  /** Fires all pending timeouts. Each further round fires those that the previous one set. */
  fireTimers(rounds = 1) {
    for (let round = 0; round < rounds; round++) {
      for (const [id, timer] of [...timers]) {
        if (timers.delete(id)) timer.callback();
      }
    }
  },

  pendingTimers: (delay) => [...timers.values()].filter((timer) => timer.delay === delay).length,
});
