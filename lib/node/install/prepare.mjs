// The steps that turn a bare clone into a site that can be served.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { linkDriver } from './driver.mjs';
import { isGitInstall, removeGlobalLink } from './git-install.mjs';
import { root } from './installation.mjs';
import { bundleSandboxLibraries } from './sandbox-libraries.mjs';
import { installFromLockFile, markDone, runNode, step } from './steps.mjs';

export { buildDriver } from './driver.mjs';

const packages = ['package-lock.json'];
const schema = ['prisma/schema.prisma', ...packages];

const install = { title: 'Installing packages', stamp: 'node_modules/.fencepost/install', input: packages };

export async function installPackages() {
  await step(install, () => {
    // It has results of the old packages.
    fs.rmSync(path.join(root, 'dist'), { recursive: true, force: true });
    return installFromLockFile();
  });
  linkDriver();
}

/** @type {(models: string) => string} */
export const forPostgres = (models) => models.replace('provider = "sqlite"', 'provider = "postgresql"');

/** @type {(schemaFile: string) => Promise<void>} */
const generateClient = (schemaFile) =>
  runNode(
    ['node_modules/prisma/build/index.js', 'generate', '--config', 'prisma/prisma.config.ts', '--schema', schemaFile],
    'The database client could not be generated.',
    // Prisma downloads its schema engine unless this names a file. Generating does not run it, so any file will do.
    { PRISMA_SCHEMA_ENGINE_BINARY: process.execPath, CHECKPOINT_DISABLE: '1' },
  );

/** A client of Prisma speaks to one kind of database. */
function generateClients() {
  const original = path.join(root, 'prisma/schema.prisma');
  const derived = path.join(root, 'node_modules/postgres.prisma');
  const stamp = 'lib/node/store/postgres/generated/.stamp';
  return step({ title: 'Generating the database client', stamp, input: schema }, () => {
    const models = forPostgres(fs.readFileSync(original, 'utf8'));
    // It may be a link into another checkout.
    fs.rmSync(derived, { force: true });
    fs.writeFileSync(derived, models.replace('store/generated', 'store/postgres/generated'));
    return Promise.all([original, derived].map(generateClient));
  });
}

/** The programs that run outside Next, since Node 20 cannot run TypeScript. */
const programs = {
  fencepost: 'lib/node/cli/fencepost/main.ts',
  check: 'lib/node/cli/fencepost/check.ts',
  grade: 'lib/node/cli/grade/main.ts',
  'import-reader': 'lib/node/import-reader/main.ts',
  trainer: 'lib/node/server/cards/stats/trainer.ts',
};

const bundlePrograms = () =>
  step({ title: 'Bundling the command', stamp: 'dist/.stamp', input: ['lib', 'content', ...schema] }, async () => {
    const { build } = await import('esbuild');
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
      alias: { 'better-sqlite3': '#lib/node/install/sqlite-driver.cjs' },
      external: ['#lib/node/install/*', 'next', 'pg-native', '@open-spaced-repetition/binding'],
      // For the CommonJS packages in the bundle.
      banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
      logLevel: 'error',
    });
    for (const file of fs.readdirSync(path.join(root, 'dist')).map((name) => `dist/${name}`)) {
      if (file.endsWith('.js') && !metafile.outputs[file]) fs.rmSync(path.join(root, file));
    }
    const wasm = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
    fs.copyFileSync(wasm, path.join(root, 'dist/quickjs.wasm'));
    fs.writeFileSync(
      path.join(root, 'dist/sandbox-libraries.json'),
      JSON.stringify(await bundleSandboxLibraries(root)),
    );
  });

/** @type {() => Promise<void>} After this, every import of the source resolves. */
export async function prepareSource() {
  await installPackages();
  await generateClients();
}

export async function prepareCommand() {
  await prepareSource();
  await bundlePrograms();
}

export function buildSite() {
  const input = ['app', 'components', 'content', 'lib', 'next.config.mjs', 'package.json', 'tsconfig.json', ...schema];
  return step({ title: 'Building the site', stamp: '.next/fencepost-build', input }, () =>
    runNode(['node_modules/next/dist/bin/next', 'build'], 'The build failed; see above.', {
      NODE_ENV: 'production',
      NEXT_TELEMETRY_DISABLED: '1',
    }),
  );
}

/** @type {() => boolean} Whether a developer has just run `npm install` or `npm ci` here. */
function isOwnInstall() {
  const { npm_command = '', npm_config_global, npm_config_local_prefix } = process.env;
  const isHere = npm_config_global !== 'true' && npm_config_local_prefix === root;
  return ['install', 'ci'].includes(npm_command) && isHere && fs.existsSync(path.join(root, 'node_modules/vitest'));
}

/**
 * npm's script `prepare`. For a package it makes what `files` in package.json names, and after a developer's install
 * what `npx tsc` and `npx vitest` need.
 *
 * @type {() => Promise<void>}
 */
export async function prepareForNpm() {
  if (['pack', 'publish'].includes(process.env.npm_command ?? '') || isGitInstall()) {
    removeGlobalLink();
    await prepareCommand();
    await buildSite();
  } else if (isOwnInstall()) {
    markDone(install);
    await prepareCommand();
  }
}
