// Stands in for ioredis: it turns calls into Redis commands, and replies into their results.

/** A function from `Host` and `GuestNode` to `GuestClients`. */
export const clientsText = `(host) => {
const { ask, fail, lineOf } = host;
const now = host.perProcess(() => ({ scripts: new Map(), commands: new Map() }));
const words = (args) => args.flat().flatMap((arg) => (arg === null || arg === undefined ? '' : String(arg)));
function callOf(name, args) {
  const command = String(name).toUpperCase();
  const last = args.at(-1);
  const isFields = command === 'HSET' && typeof last === 'object' && last !== null && !Array.isArray(last);
  if (command === 'SET' && args.some((arg) => arg?.constructor === Object)) {
    fail("ioredis takes options as arguments: set(key, id, 'PX', ttl, 'NX').");
  }
  const rest = words(isFields ? [args[0], ...Object.entries(last)] : args);
  if (command === 'EVALSHA' && now().scripts.has(rest[0])) return ['EVAL', now().scripts.get(rest[0]), ...rest.slice(1)];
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
  const sha = String(now().scripts.size).padStart(40, '0');
  now().scripts.set(sha, call[2]);
  return request([['PING']], false, () => sha);
}
/** Any other name is a command, which goes to run. */
const withCommands = (own, run) =>
  new Proxy(own, {
    get(_, name) {
      if (name in own || typeof name !== 'string' || name === 'then' || name === 'toJSON') return own[name];
      return (...args) => {
        const script = now().commands.get(name);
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
    defineCommand: (name, script) => void now().commands.set(name, script),
    duplicate: () => fail('A client has one connection here, so duplicate() is not supported.'),
    on: () => redis,
  },
  send,
);
function Redis() {
  return redis;
}
return { modulesFor: () => ({ ioredis: () => Object.assign(Redis, { Redis }) }), connected: Redis };
}`;
