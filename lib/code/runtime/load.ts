// Runs the learner's file inside QuickJS, and gives it its imports.
import type { Host, SandboxLoader, SandboxModules } from './host.ts';

type Exports = { readonly withLock?: unknown; readonly default?: unknown } | undefined;
export type SandboxFile = (exports: Exports, require: (name: unknown) => unknown, module: object) => void;

export function sandboxLoader(host: Host, file: SandboxFile, modules: SandboxModules): SandboxLoader {
  const imported = host.perProcess(() => new Map<string, unknown>());
  function importOf(name: unknown): unknown {
    const known = String(name).replace(/^node:/, '');
    if (!Object.hasOwn(modules, known)) host.fail(`“${name}” cannot be imported. Put the lock into one file.`);
    if (!imported().has(known)) imported().set(known, modules[known]?.());
    return imported().get(known);
  }
  return () => {
    const loaded: { exports: Exports } = { exports: {} };
    file(loaded.exports, importOf, loaded);
    const { exports: all } = loaded;
    const withLock = [all?.withLock, all?.default, all].find((one) => typeof one === 'function');
    return (withLock as ReturnType<SandboxLoader>) ?? host.fail('The code must export a function withLock(ctx, work).');
  };
}
