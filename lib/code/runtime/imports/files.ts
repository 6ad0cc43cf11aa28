// Runs the files of a real lock in the current process, and gives each its imports.
import type { SandboxLoader } from '../host.ts';
import type { LoadingParts, ModulePlan } from './parts.ts';

type Loaded = { exports: object; locals?: object; end?: unknown; require?: (path: unknown) => unknown };
type Members = Record<string, unknown>;

export function sandboxFiles(parts: LoadingParts, plans: readonly ModulePlan[]): SandboxLoader {
  const { host, notes, files, modules, stubs, watch, shapeOf, wrap } = parts;
  const current = host.perProcess(() => ({
    loaded: new Map<number, Loaded>(),
    packages: new Map<string, unknown>(),
    made: new Map<string, Promise<unknown>>(),
  }));

  function stubFor(name: string, label: string): unknown {
    if (!notes.stubs.includes(name)) notes.stubs.push(name);
    return stubs.make(label);
  }
  function importOf(plan: ModulePlan | undefined, path: string): unknown {
    const target = plan && Object.hasOwn(plan.imports, path) ? plan.imports[path] : null;
    if (typeof target === 'number') return run(target).exports;
    const { packages } = current();
    const name = path.replace(/^node:/, '');
    const isKnown = Object.hasOwn(modules, name);
    const key = isKnown ? name : `${path} ${target}`;
    const label = target ?? name.replace(/^.*\/(?!index)|\/index.*|\.[cm]?[jt]s$/g, '');
    if (!packages.has(key)) packages.set(key, isKnown ? modules[name]?.() : stubFor(path, label));
    return packages.get(key);
  }
  function freeValueOf(name: string): unknown {
    if (/^(IO)?Redis$/.test(name)) return (importOf(undefined, 'ioredis') as Members).Redis;
    return name === 'createClient' ? (importOf(undefined, 'redis') as Members)[name] : stubFor(name, name);
  }
  function run(at: number): Loaded {
    const known = current().loaded.get(at);
    if (known) return known;
    const plan = plans[at];
    const require = (path: unknown): unknown => importOf(plan, String(path));
    const loaded: Loaded = { exports: {}, require };
    current().loaded.set(at, loaded);
    const free = Object.fromEntries(plan?.freeNames.map((name) => [name, freeValueOf(name)]) ?? []);
    const share = (locals: object): void => {
      loaded.locals = locals;
    };
    const state = stubs.current();
    const { dropsTimers } = state;
    state.dropsTimers = at > 0 && !plan?.waitsFor;
    loaded.end = files[at]?.call(loaded.exports, loaded.exports, require, loaded, { ...watch, share }, free);
    state.dropsTimers = dropsTimers;
    return loaded;
  }
  async function runInOrder(at: number, above: readonly number[]): Promise<void> {
    for (const other of plans[at]?.waitsFor ?? []) if (!above.includes(other)) await runInOrder(other, [...above, at]);
    await run(at).end;
  }
  /** As when an application starts. If it fails, the application starts again. */
  function once(make: () => unknown): Promise<unknown> {
    const { made } = current();
    const key = String(make);
    async function start(): Promise<unknown> {
      const value = await make();
      // A client that has just been made says that it is ready.
      for (let turn = 0; turn < 8; turn += 1) await null;
      return value;
    }
    if (!made.has(key)) {
      made.set(key, start());
      made.get(key)?.catch(() => made.delete(key));
    }
    return made.get(key) as Promise<unknown>;
  }
  function note(name: string, value: unknown): void {
    if (name === 'end') stubs.current().dropsTimers = true;
    if (name === 'thrown') {
      notes.thrownAt ??= host.lineOf(value);
      host.failOnLimit(value);
    }
    const values = notes.values[host.who()] ?? {};
    notes.values[host.who()] = { [name]: shapeOf(value), ...values };
  }
  function wrapperOf(): ReturnType<SandboxLoader> {
    const module = run(0);
    const { locals = {}, require } = module;
    return wrap(Object.create(locals, Object.getOwnPropertyDescriptors({ $file: { module, require, locals } })));
  }
  async function load(): Promise<unknown> {
    current().loaded.clear();
    await runInOrder(0, []);
    return wrapperOf();
  }

  return () => {
    const loaded = plans[0]?.waitsFor ? null : wrapperOf();
    const start = loaded ? () => loaded : load;
    return async (context, work) => {
      const withLock = (await once(start)) as ReturnType<SandboxLoader>;
      stubs.current().isCalled = true;
      return withLock({ ...context, once, note, standIn: (name: string) => stubFor(name, name) }, work);
    };
  };
}
