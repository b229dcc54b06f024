// Replacements for the browser's timing functions, which put the test in control of time.

const realTimers = { setTimeout, clearTimeout };
const timers = new Map();
let lastTimer = 1e6; // Keeps fake timer IDs apart from real ones.

// A chain of frames that is longer than this is an animation.
const longestChain = 8;
const animationFrameMs = 100;

Object.assign(e2e, {
  /** Whether an animation's frames wait. They need not if the test supplies the time. */
  pacesAnimations: true,

  /**
   * Runs animation frames at once instead of at 60 Hz, because tests render thousands. An animation
   * would then keep a core busy for as long as it plays, so its frames wait for a timer, or until
   * something else asks for one.
   */
  useImmediateFrames() {
    const { port1, port2 } = new MessageChannel();
    const requests = new Map();
    const waiting = [];
    let lastFrame = 0;
    let chain = 0; // how many frames have led to the one that is running
    const release = () => {
      for (const id of waiting.splice(0)) port2.postMessage(id);
    };
    port1.onmessage = ({ data: id }) => {
      const request = requests.get(id);
      if (!requests.delete(id)) return;
      chain = request.chain;
      try {
        request.callback(performance.now());
      } finally {
        chain = 0;
      }
    };
    globalThis.requestAnimationFrame = (callback) => {
      requests.set(++lastFrame, { callback, chain: chain + 1 });
      waiting.push(lastFrame);
      if (chain < longestChain || !e2e.pacesAnimations) release();
      else if (waiting.length === 1)
        realTimers.setTimeout.call(globalThis, release, animationFrameMs);
      return lastFrame;
    };
    globalThis.cancelAnimationFrame = (id) => requests.delete(id);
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
