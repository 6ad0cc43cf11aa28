// Loads QuickJS for the terminal. An installed Fencepost has no packages, so there the file lies beside the bundle.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { type Interpreter, loadInterpreter } from '#lib/code/sandbox/interpreter.ts';

export function nodeInterpreter(): Promise<Interpreter> {
  const bundled = new URL('quickjs.wasm', import.meta.url);
  const file = existsSync(bundled)
    ? bundled
    : createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  return loadInterpreter(readFileSync(file));
}
