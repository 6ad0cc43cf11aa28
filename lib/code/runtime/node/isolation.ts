// All runs use one QuickJS, so no run may leave anything for another. What they share is frozen, and each process
// writes to a `globalThis` of its own.
import type { Host, SandboxNode } from '../host.ts';

export type SandboxIsolation = {
  readonly shared: SandboxNode['shared'];
  /** Shares a module. Using a member that it lacks ends the check with that member's name. */
  moduleOf<T extends object>(name: string, members: T): T;
  /** Sets the globals, some of them as getters, and freezes all built-ins. */
  install(values: object, getters: { readonly [name: string]: () => unknown }): void;
};

export function sandboxIsolation(host: Host): SandboxIsolation {
  const { defineProperty, getOwnPropertyDescriptor, getPrototypeOf, setPrototypeOf } = Object;
  const isObject = (value: unknown): value is object => Object(value) === value;

  /** An object cannot assign to a name that is frozen in its prototype, as in `this.name = 'LockError'`. */
  function allowOverrides(prototype: object): void {
    for (const key of Reflect.ownKeys(prototype)) {
      const { value, writable, configurable } = getOwnPropertyDescriptor(prototype, key) ?? {};
      if (!writable || !configurable) continue;
      defineProperty(prototype, key, {
        get: Object.assign(() => value, { value }),
        set(given: unknown) {
          defineProperty(this, key, { value: given, writable: true, enumerable: true, configurable: true });
        },
      });
    }
  }
  function freeze(value: unknown, onPrototype?: (prototype: object) => void): void {
    if (!isObject(value) || !Object.isExtensible(value)) return;
    // An object with a `constructor` of its own is a prototype.
    if (onPrototype && Object.hasOwn(value, 'constructor')) onPrototype(value);
    Object.freeze(value);
    freeze(getPrototypeOf(value), onPrototype);
    for (const key of Reflect.ownKeys(value)) {
      const member = getOwnPropertyDescriptor(value, key) ?? {};
      freeze(member.value ?? member.get, onPrototype);
      if (member.set) freeze(member.set);
    }
  }
  function shared<T>(value: T): T {
    freeze(value, allowOverrides);
    return value;
  }

  /** Importing it is harmless, since a file may import more than its lock needs. */
  function missing(name: string): unknown {
    const fail = (): never => host.fail(`“${name}” is not supported here.`);
    return new Proxy(Object, { apply: fail, construct: fail, get: fail, set: fail });
  }
  function moduleOf<T extends object>(name: string, members: T): T {
    const rest = new Proxy(getPrototypeOf(members), {
      get(inherited, key, receiver) {
        // A subclass of a module, such as `events`, is no module.
        if (receiver !== members || typeof key === 'symbol' || key in inherited || key === 'then' || key === 'toJSON')
          return Reflect.get(inherited, key, receiver);
        return key === 'default' ? members : key === '__esModule' || missing(`${name}.${key}`);
      },
    });
    return shared(setPrototypeOf(members, rest));
  }

  function install(values: object, getters: { readonly [name: string]: () => unknown }): void {
    const real = globalThis;
    const builtIns: unknown[] = Reflect.ownKeys(real).flatMap((key) =>
      key === 'globalThis' ? [] : Reflect.get(real, key),
    );
    // A name that the real global object lacks is looked up in the running process's own, by way of this link.
    const link = {};
    const current = host.perProcess((): { own?: object } => ({}));
    let isUsed = false;
    function ownGlobal(): object {
      isUsed = true;
      current().own ??= Object.create(template);
      return getPrototypeOf(setPrototypeOf(link, current().own ?? null));
    }
    host.onTurn(() => isUsed && setPrototypeOf(link, current().own ?? Object.prototype));

    Object.assign(real, values);
    for (const [name, get] of Object.entries({ ...getters, globalThis: ownGlobal, global: ownGlobal })) {
      defineProperty(real, name, { get });
    }
    const template = {};
    for (const key of Reflect.ownKeys(real)) {
      defineProperty(template, key, {
        get: () => Reflect.get(real, key),
        set(value: unknown) {
          defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
        },
      });
    }
    Object.freeze(template);
    Object.freeze(setPrototypeOf(real, link));

    const errors = [Error, TypeError, RangeError, SyntaxError, ReferenceError, AggregateError];
    // `Buffer` overrides methods of the typed arrays.
    const typedArray = getPrototypeOf(Uint8Array);
    for (const { prototype } of [Object, Function, typedArray, ...errors]) allowOverrides(prototype);
    const unnamed = [
      async () => {},
      function* () {},
      async function* () {},
      [].keys(),
      new Map().keys(),
      new Set().keys(),
    ];
    const helped = Reflect.get([].keys(), 'map').call([].keys(), Number);
    freeze([builtIns, unnamed, helped, ''[Symbol.iterator](), ''.matchAll(/a/g)]);
    shared(values);
  }
  return { shared, moduleOf, install };
}
