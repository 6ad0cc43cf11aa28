// Bundles the programs that run outside Next into `dist`, since an installed package has no source or libraries.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from './installation.mjs';
import { bundleSandboxLibraries } from './sandbox-libraries.mjs';

const programs = {
  fencepost: 'lib/node/cli/fencepost/main.ts',
  check: 'lib/node/cli/fencepost/check.ts',
  grade: 'lib/node/cli/grade/main.ts',
  'import-reader': 'lib/node/import-reader/main.ts',
  'built-course': 'lib/node/cli/train/built-course.ts',
  trainer: 'lib/node/server/cards/stats/trainer.ts',
};

const { metafile } = await build({
  absWorkingDir: root,
  entryPoints: programs,
  outdir: 'dist',
  bundle: true,
  // Each command loads only its part. Prisma's two clients alone have 10 MB.
  splitting: true,
  metafile: true,
  platform: 'node',
  format: 'esm',
  // With this, `server-only` is an empty module.
  conditions: ['react-server', 'module'],
  external: ['#lib/node/install/*', 'next', 'pg-native', 'better-sqlite3', '@open-spaced-repetition/binding'],
  // For the CommonJS packages in the bundle.
  banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
  logLevel: 'error',
});
for (const file of fs.readdirSync(path.join(root, 'dist')).map((name) => `dist/${name}`)) {
  if (file.endsWith('.js') && !metafile.outputs[file]) fs.rmSync(path.join(root, file));
}
const wasm = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
fs.copyFileSync(wasm, path.join(root, 'dist/quickjs.wasm'));
fs.writeFileSync(path.join(root, 'dist/sandbox-libraries.json'), JSON.stringify(await bundleSandboxLibraries(root)));
