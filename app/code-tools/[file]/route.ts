// The editor, the worker and QuickJS, made during the build. They are kept apart from Next's scripts, all of which the
// service worker downloads for every visitor, and the worker needs an address for its own policy.
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { luaDefines } from '#lib/code/lua/bundle-options.ts';
import { bundleSandboxLibraries } from '#lib/node/install/sandbox-libraries.mjs';
import { type CodeTool, codeTools } from '#lib/node/server/http/code-tools.ts';

export const dynamic = 'force-static';
export const dynamicParams = false;

export function generateStaticParams(): { file: string }[] {
  return Object.keys(codeTools).map((file) => ({ file }));
}

async function bundled(entry: string, format: 'esm' | 'iife', values: Record<string, string> = {}): Promise<string> {
  // Imported here, because a server loads this file too, and a package has no bundler.
  const { build } = await import(/* turbopackIgnore: true */ 'esbuild');
  const { outputFiles } = await build({
    entryPoints: [entry],
    format,
    // QuickJS computes the address of its WebAssembly even when it is given the bytes.
    define: { ...luaDefines, ...values, 'import.meta.url': 'location.href' },
    target: 'es2022',
    bundle: true,
    minify: true,
    write: false,
  });
  return outputFiles[0]?.text ?? '';
}

const wasmFile = 'node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm';

const makers: Record<CodeTool, () => Promise<BodyInit>> = {
  'editor.js': () => bundled('./components/code/editor/codemirror.ts', 'esm'),
  'worker.js': async () => {
    const sandboxLibraries = JSON.stringify(await bundleSandboxLibraries(process.cwd()));
    return bundled('./components/code/attack/attack.worker.ts', 'iife', { sandboxLibraries });
  },
  'quickjs.wasm': async () =>
    new Uint8Array(await readFile(path.join(/* turbopackIgnore: true */ process.cwd(), wasmFile))),
};

export async function GET(_: Request, { params }: { params: Promise<{ file: string }> }): Promise<Response> {
  const { file } = await params;
  if (!Object.hasOwn(codeTools, file)) return new Response(null, { status: 404 });
  const tool = file as CodeTool;
  return new Response(await makers[tool](), { headers: { 'Content-Type': codeTools[tool] } });
}
