// A stub for Node's `events`.
import type { SandboxEmitter, SandboxEmitterClass, SandboxListener } from '../host.ts';

type Name = string | symbol;
type Entry = { readonly listener: SandboxListener; readonly isOnce: boolean; hasFired?: boolean };
type State = SandboxEmitter & { _events?: Map<Name, readonly Entry[]>; _maxListeners?: number };

export function sandboxEvents(): SandboxEmitterClass {
  // Not a class, since older code calls it: `EventEmitter.call(this)`.
  function emitterClass(this: State): void {
    this._events = new Map();
  }
  const entriesOf = (emitter: State, name: Name): readonly Entry[] => emitter._events?.get(name) ?? [];
  function store(emitter: State, name: Name, entries: readonly Entry[]): void {
    emitter._events ??= new Map();
    if (entries.length > 0) emitter._events.set(name, entries);
    else emitter._events.delete(name);
  }
  const adder = (isOnce: boolean, isFirst: boolean) =>
    function (this: State, name: Name, listener: SandboxListener): State {
      if (typeof listener !== 'function') throw new TypeError('The "listener" argument must be of type function.');
      if (this._events?.has('newListener')) this.emit('newListener', name, listener);
      const others = entriesOf(this, name);
      store(this, name, isFirst ? [{ listener, isOnce }, ...others] : [...others, { listener, isOnce }]);
      return this;
    };
  function remove(emitter: State, name: Name, entry: Entry | undefined): State {
    const others = entriesOf(emitter, name).filter((one) => one !== entry);
    store(emitter, name, others);
    if (entry && emitter._events?.has('removeListener')) emitter.emit('removeListener', name, entry.listener);
    return emitter;
  }
  function off(this: State, name: Name, listener: SandboxListener): State {
    const entry = entriesOf(this, name).findLast((one) => one.listener === listener);
    return remove(this, name, entry);
  }
  Object.assign(emitterClass.prototype, {
    on: adder(false, false),
    addListener: adder(false, false),
    once: adder(true, false),
    prependListener: adder(false, true),
    prependOnceListener: adder(true, true),
    off,
    removeListener: off,
    emit(this: State, name: Name, ...args: unknown[]): boolean {
      const entries = entriesOf(this, name);
      if (name === 'error' && entries.length === 0) {
        throw args[0] instanceof Error ? args[0] : new Error(`Unhandled error. (${String(args[0])})`);
      }
      for (const entry of entries) {
        if (entry.hasFired) continue;
        entry.hasFired = entry.isOnce;
        if (entry.isOnce) remove(this, name, entry);
        Reflect.apply(entry.listener, this, args);
      }
      return entries.length > 0;
    },
    removeAllListeners(this: State, name?: Name): State {
      if (name === undefined) this._events?.clear();
      else this._events?.delete(name);
      return this;
    },
    listeners(this: State, name: Name): SandboxListener[] {
      return entriesOf(this, name).map(({ listener }) => listener);
    },
    listenerCount(this: State, name: Name): number {
      return entriesOf(this, name).length;
    },
    eventNames(this: State): Name[] {
      return [...(this._events?.keys() ?? [])];
    },
    setMaxListeners(this: State, count: number): State {
      this._maxListeners = count;
      return this;
    },
    getMaxListeners(this: State): number {
      return this._maxListeners ?? 10;
    },
  });
  return emitterClass as unknown as SandboxEmitterClass;
}
