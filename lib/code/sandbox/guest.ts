// What the learner's code finds around it inside QuickJS: an ioredis client, timers, clocks and random numbers. None of
// them does anything; each call is written down as an action (lib/lock/code/history.ts) and answered in a later turn.
// It is text, because it runs inside the interpreter.

/** The name of the learner's file in stack traces. */
export const fileName = 'lock.js';

const redisClient = `
const words = (args) => args.flat().flatMap((arg) => (arg === null || arg === undefined ? '' : String(arg)));
function callOf(name, args) {
  const command = String(name).toUpperCase();
  const last = args.at(-1);
  const isFields = command === 'HSET' && typeof last === 'object' && last !== null && !Array.isArray(last);
  const rest = words(isFields ? [args[0], ...Object.entries(last)] : args);
  if (command === 'EVALSHA' && now.scripts.has(rest[0])) return ['EVAL', now.scripts.get(rest[0]), ...rest.slice(1)];
  return [command, ...rest];
}
function decode([command], reply, line) {
  if (Array.isArray(reply)) {
    if (command !== 'HGETALL') return reply;
    return Object.fromEntries(reply.flatMap((field, at) => (at % 2 ? [] : [[field, reply[at + 1]]])));
  }
  if (reply === null || typeof reply !== 'object') return reply;
  throw Object.assign(new Error(reply.error), { name: 'ReplyError', line });
}
function pairOf(call, reply, line) {
  try {
    return [null, decode(call, reply, line)];
  } catch (error) {
    return [error, null];
  }
}
function request(calls, isTransaction, read) {
  const line = lineOf(new Error());
  return new Promise((resolve, reject) => {
    ask({ do: 'redis', calls, isTransaction, line }, (reply) => {
      try {
        resolve(read(reply, line));
      } catch (error) {
        reject(error);
      }
    });
  });
}
function send(call) {
  if (call[0] !== 'SCRIPT' || !/^load$/i.test(call[1])) return request([call], false, (reply, line) => decode(call, reply, line));
  const sha = String(now.scripts.size).padStart(40, '0');
  now.scripts.set(sha, call[2]);
  return request([['PING']], false, () => sha);
}
/** Any other name is a command, which goes to run. */
const withCommands = (own, run) =>
  new Proxy(own, {
    get(_, name) {
      if (name in own || typeof name !== 'string' || name === 'then' || name === 'toJSON') return own[name];
      return (...args) => {
        const script = now.commands.get(name);
        if (script) return run(callOf('eval', [script.lua, ...(script.numberOfKeys === undefined ? [] : [script.numberOfKeys]), ...args]));
        if (name === 'call') return run(callOf(args[0], args.slice(1)));
        if (!/^[a-z]+$/.test(name)) fail('ioredis has no “' + name + '”. Its commands are in lower case, such as setnx.');
        if (typeof args.at(-1) === 'function') fail('Callbacks are not supported. Await the command.');
        return run(callOf(name, args));
      };
    },
  });
function batch(isTransaction, given = []) {
  if (!Array.isArray(given)) fail('Only a chain is supported: multi().set(…).exec().');
  const calls = given.map(([name, ...args]) => callOf(name, args));
  const exec = () =>
    isTransaction
      ? request(calls, true, (replies, line) =>
          Array.isArray(replies) ? replies.map((reply, at) => pairOf(calls[at], reply, line)) : decode([], replies, line))
      : Promise.all(calls.map((call) => request([call], false, (reply, line) => pairOf(call, reply, line))));
  const chain = withCommands({ exec }, (call) => (calls.push(call), chain));
  return chain;
}
const redis = withCommands(
  {
    status: 'ready',
    multi: (calls) => batch(true, calls),
    pipeline: (calls) => batch(false, calls),
    defineCommand: (name, script) => void now.commands.set(name, script),
    duplicate: () => fail('A client has one connection here, so duplicate() is not supported.'),
    on: () => redis,
  },
  send,
);
function Redis() {
  return redis;
}
`;

const surroundings = `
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
  if (now.waiting.delete(timer?.number)) actions.push({ do: 'cancel', number: timer.number });
}
const sleep = (ms, value) => new Promise((resolve) => setTimer(resolve, ms, [value], false));
function read(clock) {
  readsClock = true;
  return clocks?.[clock] ?? 0;
}
/** The same in each run, and different for each client. */
function random() {
  now.seed = (now.seed + 0x9e3779b9) | 0;
  let mixed = Math.imul(now.seed ^ (now.seed >>> 16), 0x21f0aaad);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
  return ((mixed ^ (mixed >>> 15)) >>> 0) / 2 ** 32;
}
/** Short, so that a run stays readable. */
const randomId = () => now.id + '-' + random().toString(16).slice(2, 6);
function randomBytes() {
  const id = randomId();
  return { toString: () => id };
}
const crypto = { randomUUID: randomId, randomBytes };
const performance = { now: () => read('monotonic') };
const modules = {
  crypto,
  uuid: { v4: randomId },
  nanoid: { nanoid: randomId },
  ioredis: Object.assign(Redis, { Redis }),
  os: { hostname: () => now.id },
  perf_hooks: { performance },
  'timers/promises': { setTimeout: sleep },
};
function require(name) {
  const known = String(name).replace(/^node:/, '');
  return Object.hasOwn(modules, known) ? modules[known] : fail('“' + name + '” cannot be imported. Put the lock into one file.');
}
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
  process: { env: {}, get pid() { return now.id.charCodeAt(0); } },
  AbortController,
  crypto,
  performance,
});
// All runs share these objects, so none may leave anything in them.
Object.freeze(globalThis);
Object.preventExtensions(Object.prototype);
Object.preventExtensions(Array.prototype);
`;

/** A function from the learner's file, also as a function, to `{ give, take }`. */
export const guest = String.raw`(file) => {
'use strict';
const { parse, stringify } = JSON;
const clients = new Map();
let now, clocks, actions, readsClock, fault;

function lineOf(error) {
  const place = /${fileName}:(\d+)/.exec(error?.stack);
  return error?.line ?? (place ? Number(place[1]) : null);
}
function fail(words) {
  const error = new Error(words);
  fault ??= { words, line: lineOf(error) };
  throw error;
}
/** Code may throw errors of its own, for example to say that the lock is taken. */
function failOnBug(error) {
  const bugs = ['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError', 'InternalError', 'ReplyError'];
  if (error === null || bugs.includes(error?.name)) fault ??= { name: error?.name, words: error?.message, line: lineOf(error) };
}
function ask(action, onAnswer) {
  const number = (now.count += 1);
  if (now.waiting.size >= 50) fail('The code starts more than 50 commands or timers at once.');
  now.waiting.set(number, onAnswer);
  actions.push({ ...action, number });
  return number;
}
${redisClient}
${surroundings}
function work(given) {
  const token = ['number', 'string', 'bigint'].includes(typeof given) && Number.isFinite(Number(given)) ? Number(given) : 0;
  const line = lineOf(new Error());
  return new Promise((resolve, reject) =>
    ask({ do: 'work', token, line }, (failure) => (failure ? reject(new Error(failure)) : resolve())));
}
function load(id) {
  now = { id, seed: id.charCodeAt(0) * 7919, count: 0, waiting: new Map(), scripts: new Map(), commands: new Map() };
  clients.set(id, now);
  const module = { exports: {} };
  file(module.exports, require, module);
  const { exports } = module;
  now.withLock = [exports?.withLock, exports?.default, exports].find((one) => typeof one === 'function');
  if (!now.withLock) fail('The code must export a function withLock(ctx, work).');
}
function call(ttl) {
  const ctx = { redis, key: 'lock', id: now.id, ttl, now: Date.now, sleep };
  const end = (value, line = null) => actions.push({ do: 'return', value: typeof value === 'boolean' ? value : null, line });
  new Promise((resolve) => resolve((0, now.withLock)(ctx, work))).then(end, (error) => (failOnBug(error), end(null, lineOf(error))));
}
return {
  give(text) {
    const { id, ttl, isFirst, answer, clock } = parse(text);
    [now, clocks, actions, readsClock, fault] = [clients.get(id), clock, [], false, undefined];
    try {
      if (isFirst) load(id);
      if (answer === 'call') return call(ttl);
      const onAnswer = now.waiting.get(answer.number);
      now.waiting.delete(answer.number);
      onAnswer?.(answer.value);
    } catch (error) {
      fault ??= { name: error?.name, words: String(error?.message ?? error), line: lineOf(error) };
    }
  },
  take: () => stringify({ actions, readsClock, fault }),
};
}`;
