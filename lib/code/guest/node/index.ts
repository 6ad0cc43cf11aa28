// Stands in for Node: timers, clocks, random values and a few modules.
import { guestBuffers } from './buffer.ts';
import { guestDigests } from './digests.ts';
import { guestEvents } from './events.ts';
import { guestHash } from './hash.ts';

/** A function from `Host` to `GuestNode`. It sets the globals. */
export const nodeText = `(host) => {
const { ask, failOnBug, lineOf, random, read } = host;
function setTimer(callback, ms, args, repeats) {
  const line = lineOf(new Error());
  const timer = { ref: () => timer, unref: () => timer };
  const arm = () => {
    timer.number = ask({ do: 'timer', ms: ms >= 1 && ms < 2 ** 31 ? Number(ms) : Number(repeats), line }, () => {
      if (repeats) arm();
      Promise.resolve(callback(...args)).catch(failOnBug);
    });
  };
  arm();
  return timer;
}
function clearTimer(timer) {
  host.cancel(timer?.number);
}
const sleep = (ms, value) => new Promise((resolve) => setTimer(resolve, ms, [value], false));
/** Short, so that a run stays readable. */
const randomId = () => host.who() + '-' + random().toString(16).slice(2, 6);
function randomBytes() {
  const id = randomId();
  return { toString: () => id };
}
const lazy = (make, made) => () => (made ??= make());
const buffers = lazy(() => (${guestBuffers})(host));
const createHash = (${guestHash})(host, buffers, lazy(${guestDigests}));
const EventEmitter = (${guestEvents})();
const crypto = { randomUUID: randomId, randomBytes, createHash };
const performance = { now: () => read('monotonic') };
const modules = {
  crypto,
  uuid: { v4: randomId },
  nanoid: { nanoid: randomId },
  events: Object.assign(EventEmitter, { EventEmitter }),
  os: { hostname: () => 'app' },
  perf_hooks: { performance },
  'timers/promises': { setTimeout: sleep },
};
class AbortController {
  #listeners = [];
  signal = {
    aborted: false,
    addEventListener: (_, listener) => void this.#listeners.push(listener),
    removeEventListener: (_, listener) => void (this.#listeners = this.#listeners.filter((one) => one !== listener)),
    throwIfAborted() {
      if (this.aborted) throw this.reason;
    },
  };
  abort(reason = new Error('aborted')) {
    if (this.signal.aborted) return;
    Object.assign(this.signal, { aborted: true, reason });
    for (const listener of this.#listeners) listener();
  }
}
const RealDate = Date;
Math.random = random;
Object.assign(globalThis, {
  Date: class extends RealDate {
    constructor(...args) {
      super(...(args.length > 0 ? args : [read('wall')]));
    }
    static now = () => read('wall');
  },
  setTimeout: (callback, ms, ...args) => setTimer(callback, ms, args, false),
  setInterval: (callback, ms, ...args) => setTimer(callback, ms, args, true),
  setImmediate: (callback, ...args) => setTimer(callback, 0, args, false),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  clearImmediate: clearTimer,
  queueMicrotask: (callback) => void Promise.resolve().then(callback),
  console: new Proxy({}, { get: () => () => {} }),
  process: { env: {}, pid: 1 },
  AbortController,
  crypto,
  performance,
});
// All runs share these objects, so none may leave anything in them.
Object.freeze(globalThis);
Object.preventExtensions(Object.prototype);
Object.preventExtensions(Array.prototype);
return { sleep, createHash, EventEmitter, modules: Object.fromEntries(Object.entries(modules).map(([name, one]) => [name, () => one])) };
}`;
