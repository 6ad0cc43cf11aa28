// The steps that turn a bare clone into a site that can be served.
import fs from 'node:fs';
import path from 'node:path';
import { isGitInstall, removeGlobalLink } from './git-install.mjs';
import { compiledFolder, filesIn, root } from './installation.mjs';
import { packSite } from './pack-site.mjs';
import { acceptInstall, findMissing, installPackages } from './packages.mjs';
import { node, runOrStop } from './run.mjs';
import { openStamp } from './stamp.mjs';
import { step } from './steps.mjs';

export { buildDriver } from './driver.mjs';
export { installPackages };

const schema = ['prisma/schema.prisma', 'package-lock.json'];

/**
 * @param {string} title
 * @param {import('./stamp.mjs').Stamp} stamp
 * @param {() => Promise<string[]>} make Returns the files that it made.
 */
const stampedStep = (title, stamp, make) =>
  step(title, stamp.isValid, async () => {
    // Removed first, so that a step that is killed runs again.
    stamp.remove();
    stamp.write(await make());
  });

/** @type {(models: string) => string} */
export const forPostgres = (models) => models.replace('provider = "sqlite"', 'provider = "postgresql"');

/** @type {(file: string) => Promise<void>} */
const generateClient = (file) =>
  runOrStop(
    node('node_modules/prisma/build/index.js', 'generate', '--config', 'prisma/prisma.config.ts', '--schema', file),
    'The database client could not be generated.',
    // Prisma downloads its schema engine unless this names a file. Generating does not run it, so any file will do.
    { PRISMA_SCHEMA_ENGINE_BINARY: process.execPath, CHECKPOINT_DISABLE: '1' },
  );

/** A client of Prisma speaks to one kind of database. */
function generateClients() {
  const original = path.join(root, 'prisma/schema.prisma');
  const derived = path.join(root, 'node_modules/postgres.prisma');
  const folders = ['lib/node/store/generated', 'lib/node/store/postgres/generated'];
  return stampedStep('Generating the database client', openStamp(`${folders[1]}/.stamp`, schema), async () => {
    // Prisma refuses to write into a folder that has only part of a client.
    for (const folder of folders) fs.rmSync(path.join(root, folder), { recursive: true, force: true });
    const models = forPostgres(fs.readFileSync(original, 'utf8'));
    // It may be a link into another checkout.
    fs.rmSync(derived, { force: true });
    fs.writeFileSync(derived, models.replace('store/generated', 'store/postgres/generated'));
    await Promise.all([original, derived].map(generateClient));
    return folders.flatMap((folder) => filesIn(folder));
  });
}

const bundlePrograms = () =>
  stampedStep('Bundling the command', openStamp('dist/.stamp', ['lib', 'content', ...schema]), async () => {
    await runOrStop(node('lib/node/install/bundle.mjs'), 'The command could not be bundled; see above.');
    return filesIn('dist', /^dist\/(trees|site)$/);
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

/** @type {() => string[]} What a server needs of Next's build. */
const builtFiles = () =>
  fs
    .readdirSync(path.join(root, '.next'))
    .filter((name) => /^(server|static|BUILD_ID)$|\.js(on)?$/.test(name))
    .flatMap((name) => filesIn(`.next/${name}`, /\.(map|nft\.json)$/));

export function buildSite() {
  const input = ['app', 'components', 'content', 'lib', 'next.config.mjs', 'package.json', 'tsconfig.json', ...schema];
  return stampedStep('Building the site', openStamp('.next/fencepost-build', input), async () => {
    // It has the code of the last build.
    fs.rmSync(compiledFolder, { recursive: true, force: true });
    const env = { NODE_ENV: 'production', NEXT_TELEMETRY_DISABLED: '1' };
    const programs = [node('node_modules/next/dist/bin/next', 'build'), node('dist/built-course.js')];
    await Promise.all(programs.map((program) => runOrStop(program, 'The build failed; see above.', env)));
    return [...builtFiles(), ...filesIn('dist/trees', /\.json\b/)];
  });
}

/** @type {() => boolean} Whether a developer has just run `npm install` or `npm ci` here. */
function isOwnInstall() {
  const { npm_command = '', npm_config_global, npm_config_local_prefix } = process.env;
  if (process.env.npm_config_dry_run === 'true' || process.env.npm_config_package_lock_only === 'true') return false;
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
    packSite(builtFiles());
  } else if (isOwnInstall()) {
    // `npm install` does not repair a package that an interrupted install has left half unpacked.
    if (process.env.npm_command === 'ci' && !findMissing()) acceptInstall();
    await prepareCommand();
  }
}
