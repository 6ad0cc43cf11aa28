// A stub for an import that the sandbox does not have. It can be called, constructed and extended, and does nothing.
// If it is used as the Redis client, it leads to the client.
import type { ImportParts, SandboxStubs, StubSettings, StubState } from './parts.ts';

type Callable = (...args: unknown[]) => unknown;

export function sandboxStubs(parts: ImportParts, state: StubState, settings: StubSettings): SandboxStubs {
  const { host, notes, sleep, client } = parts;
  const { labels, current, dependsOn, is } = state;
  const lastOf = (label: string): string => /[\w$]*(?=(\([^)]*\))*$)/.exec(label.slice(-80))?.[0] ?? '';
  const randomId = (): string => `${host.who()}-${host.random().toString(16).slice(2, 6)}`;
  const isKey = (arg: unknown): boolean => typeof arg === 'string' && /^\S*lock\S*$/i.test(arg);
  const isRandom =
    /^(.*(uuid|nanoid|ulid|cuid|shortid).*|v[147]|u?id|(generate|gen|create|make|new|get(?=Random|Unique)|random|unique)\w*(id|token|random|nonce|random_?string)|random_?(string|hex))$/i;

  /** Without arguments, except the name of a setting, as in `config.get(prefix)`. */
  const nameOf = (label: string): string =>
    label.replace(/(?<!(config|conf\b|cfg|env|setting)[\w.]*)\([^)]*\)/gi, '()');
  /** The calls that get only the lock's name, as `md5(name)`. All processes compute the same from it. */
  const callsOfName = new Set<string>();
  /** The text that stands for a missing value, and is the same for all clients. */
  function textOf(label: string): string {
    const isOfName = callsOfName.has(label.slice(0, label.indexOf(')') + 1));
    return isOfName ? `‹${label}›` : host.setting(nameOf(label), `‹${label}›`, 'stub');
  }

  /** The settings of a server in production that has its Redis. */
  function settingOf(name: string): unknown {
    if (/^node_?env$/i.test(name)) return host.setting(name, 'production');
    if (/^is_?(prod|test|dev)/i.test(name)) return /prod/i.test(name);
    if (/(upstash|rest).*url$/i.test(name)) return 'https://redis.example';
    return /^redis.*ur[il]$/i.test(name) ? 'redis://localhost:6379' : undefined;
  }
  /** A service's own `set(key, value, 30)` need not mean what the client's does. */
  function commandOf(label: string, name: string, command: Callable): Callable {
    return (...args) => {
      const isOwn = /^setnx$/i.test(name) ? args.length > 2 : name === 'set' && /number|boolean/.test(typeof args[2]);
      const isPlainSet = name === 'set' && is('wrapper', label) && !/nx/i.test(JSON.stringify(args.slice(2)));
      if (isOwn || isPlainSet) dependsOn(`${label}.${name}`, 'it is not called as a client’s command is');
      if (is('wrapper', label)) notes.wrapper = label;
      return command.apply(client(), args);
    };
  }
  function memberOf(label: string, name: string): unknown {
    const path = label === name ? name : `${label}.${name}`;
    if (is('client', label) && !is('client', path)) {
      const member = client()[name];
      if (typeof member === 'function') return commandOf(label, name, member as Callable);
      const isOwnMethod = typeof member === 'boolean' && settings.objectNames.includes(name);
      if ((member !== undefined && !isOwnMethod) || settings.definedCommands.includes(name)) return member;
    }
    // A client takes no function for a key.
    if (is('key', path) && !settings.objectNames.includes(name)) return textOf(path);
    return settingOf(name) ?? make(path);
  }
  function resultOf(label: string, args: readonly unknown[]): unknown {
    const name = lastOf(label);
    const callback = args.findLast((arg) => typeof arg === 'function' && !labels.has(arg)) as Callable | undefined;
    if (/^(sleep|delay|wait)(Ms|For)?$/.test(name) && args.length > 0) return sleep(Number(args[0]));
    if (is('quiet', label)) return callback && /span|trace/i.test(name) ? callback(make(`${label}.span`)) : make(label);
    if (isRandom.test(name) || /^(shortid|randomstring)\.generate$/i.test(label)) {
      const isOwn = !/^(uuid\w{0,2}|randomUUID|nanoid|ulid|cuid|shortid|v[147]|generate)$/i.test(name);
      if (isOwn && !notes.random.includes(name)) notes.random.push(name);
      if (!args.some(isKey)) return randomId();
    }
    if (/config|conf\b|cfg|env|setting/i.test(label) && /^get|env$/i.test(name) && typeof args[0] === 'string') {
      const isDefault = args.length > 1 && (typeof args[1] !== 'object' || args[1] === null);
      const path = `${label}(${args[0]})`;
      if (isDefault) return host.setting(path, undefined, 'stub') ?? args[1];
      return settingOf(args[0].replace('.', '_')) ?? make(path);
    }
    if (args.length === 1 && isKey(args[0]) && /(^|:)lock$/.test(String(args[0])))
      callsOfName.add(`${label}(${args[0]})`);
    if (is('key', label) && !callback)
      return textOf(`${label}(${args.filter((arg) => !labels.has(arg as object)).join()})`);
    const isError = /(Error|Exception)$/.test(name);
    if (isError) return Object.assign(new Error(typeof args[0] === 'string' ? args[0] : name), { name: 'Error' });
    const isPartOfCall = current().isCalled && !is('client', label) && !is('readiness', label);
    if (isPartOfCall) notes.called[label] ??= host.lineOf(new Error());
    const isListener = /^(on|once|(add|remove)\w*Listener|register\w*)$/.test(name);
    if (callback) host.onRareEvent(`a call from ${nameOf(label)}`, callback);
    const takesOver = (callback && !isListener) || args.some((arg) => arg instanceof Promise);
    const keys = args.flat().filter(isKey);
    const result = make(
      `${label}(${keys.join()})`,
      takesOver ? 'it is given code to run' : keys.length > 0 ? 'it is given the lock’s key' : '',
    );
    const goesOn = /interval|timeout|schedul|cron|renew|extend|watchdog|heartbeat|expire/i.test(label);
    if (goesOn && (callback || keys.length > 0)) dependsOn(label, 'it may keep the lock alive');
    return result;
  }
  function prototypeOf(label: string): object {
    if (/(Error|Exception)$/.test(label)) return Object.create(Error.prototype);
    // A base class often has the client and a logger.
    const has = (name: unknown): boolean =>
      typeof name === 'string' && (is('client', name) || is('quiet', name) || /^(app|ctx|config)$/.test(name));
    return new Proxy({}, { get: (own, name) => (has(name) ? make(String(name)) : Reflect.get(own, name)) });
  }

  /** With `ifAwaited`, it is the result of a call that may be part of the lock. */
  function make(whole: string, ifAwaited = ''): unknown {
    const label = whole.slice(0, 200);
    const own = new Map<string | symbol, unknown>();
    const primitive = (hint: string): string | number => {
      if (!is('quiet', label)) current().counted = label;
      return hint === 'number' ? host.setting(nameOf(label), Number.NaN, 'stub') : textOf(label);
    };
    function get(name: string | symbol): unknown {
      if (name === Symbol.toPrimitive || name === 'toString' || name === 'toJSON') return primitive;
      if (name === Symbol.iterator) return () => [make(label)].values();
      if (typeof name === 'symbol') return undefined;
      if (name === 'prototype') return prototypeOf(label);
      if (name === 'default') return stub;
      if (name === 'bind') return () => stub;
      if (name === 'apply') return (_: unknown, args: unknown[] = []) => resultOf(label, [...args]);
      // Sucrase writes each call of an imported function so. A client's own `call` begins with a command.
      if (name === 'call')
        return (...args: unknown[]) =>
          typeof args[0] === 'string' ? (memberOf(label, name) as Callable)(...args) : resultOf(label, args.slice(1));
      return name === '__esModule' || memberOf(label, name);
    }
    // A bound function has no `prototype` of its own, so the proxy may give any.
    const stub: object = new Proxy(Object.bind(null), {
      get(_, name) {
        if (name === 'then' || name === 'catch') {
          if (ifAwaited) dependsOn(label.replace(/\([^)]*\)$/, ''), ifAwaited);
          if (name === 'then') return undefined;
          return () => stub;
        }
        if (own.has(name)) return own.get(name);
        const value = get(name);
        if (name === 'prototype' || labels.has(value as object)) own.set(name, value);
        return value;
      },
      set: (_, name, value) => own.set(name, value) !== undefined,
      apply: (_, __, args) => resultOf(label, args),
      construct(_, args, target): object {
        if (/(Error|Exception)$/.test(label)) return Reflect.construct(Error, [String(args[0])], target);
        return target === stub ? (make(label) as object) : Object.create(target.prototype);
      },
    });
    labels.set(stub, label);
    if (is('duration', label) && !is('quiet', label)) notes.duration = label;
    return stub;
  }
  return { ...state, make };
}
