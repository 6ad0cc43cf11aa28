// Loads QuickJS for the terminal. An installed Fencepost has no packages, so there the files lie beside the bundle.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { SandboxLibraries } from '#lib/code/runtime/host.ts';
import { type Interpreter, loadInterpreter } from '#lib/code/sandbox/interpreter.ts';
import { root } from '#lib/node/install/installation.mjs';
import { bundleSandboxLibraries } from '#lib/node/install/sandbox-libraries.mjs';

let libraries: Promise<SandboxLibraries> | undefined;

export async function nodeInterpreter(): Promise<Interpreter> {
  const bundled = new URL('quickjs.wasm', import.meta.url);
  if (existsSync(bundled)) {
    const texts = readFileSync(new URL('sandbox-libraries.json', import.meta.url), 'utf8');
    return loadInterpreter(readFileSync(bundled), JSON.parse(texts));
  }
  libraries ??= bundleSandboxLibraries(root);
  const file = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  return loadInterpreter(readFileSync(file), await libraries);
}
