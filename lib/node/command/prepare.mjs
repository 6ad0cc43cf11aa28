// Turns a bare clone into a site that can be served: installs the packages, generates the database client and builds. Steps whose input
// is unchanged since the last run are skipped.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { root } from './installation.mjs';
import { joinScripts } from './join-scripts.mjs';
import { stop } from './report.mjs';

const inProject = (...parts) => path.join(root, ...parts);
const lockFile = inProject('package-lock.json');

function hashOf(files) {
  // Native packages are built for one version of Node's binary interface.
  const hash = createHash('sha256').update(process.versions.modules);
  for (const file of files) hash.update(path.relative(root, file)).update('\0').update(fs.readFileSync(file));
  return hash.digest('hex');
}

/** The files of a folder that can change the site, which tests and their fixtures cannot. */
function productFiles(folder) {
  return fs
    .readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => {
      const file = path.join(folder, entry.name);
      if (entry.isDirectory()) return productFiles(file);
      return /\.(test|e2e|fixture)\.tsx?$/.test(entry.name) ? [] : [file];
    })
    .sort();
}

/** Runs a step unless the stamp file holds the hash of the same input. */
function runIfChanged(stampFile, input, step) {
  const hash = hashOf(input);
  if (fs.existsSync(stampFile) && fs.readFileSync(stampFile, 'utf8') === hash) return;
  // Removed first, so that a step that is killed runs again.
  fs.rmSync(stampFile, { force: true });
  step();
  fs.mkdirSync(path.dirname(stampFile), { recursive: true });
  fs.writeFileSync(stampFile, hash);
}

function run(command, args, failure, options = {}) {
  const { status } = spawnSync(command, args, { cwd: root, stdio: 'inherit', ...options });
  if (status !== 0) stop(failure);
}

const runNode = (args, failure, env = {}) => run(process.execPath, args, failure, { env: { ...process.env, ...env } });

function runNpm(args, failure) {
  // Set when npm started this program. It runs the same npm, and needs no shell on Windows.
  const script = process.env.npm_execpath;
  if (script?.endsWith('.js')) runNode([script, ...args], failure);
  else run('npm', args, failure, { shell: process.platform === 'win32' });
}

/**
 * Runs no install scripts, since they could download binaries. Only the SQLite driver needs its script.
 *
 * @type {(folder: string, which: '--include=dev' | '--omit=dev') => void}
 */
export function installFromLockFile(folder, which) {
  const options = ['--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];
  // When npm packs or installs Fencepost, its own options reach this npm through the environment.
  const ownOptions = [
    '--global=false',
    '--location=project',
    '--dry-run=false',
    '--include=optional',
    `--prefix=${folder}`,
  ];
  runNpm(['ci', ...options, ...ownOptions, which], 'npm could not install the packages; its own message is above.');
}

/** Installs all packages; the SQLite driver has yet to be built. */
export function installPackages() {
  runIfChanged(inProject('node_modules', '.fencepost', 'install'), [lockFile], () => {
    console.log('Installing packages (a minute or two, once)…');
    installFromLockFile(root, '--include=dev');
  });
}

function buildDriver() {
  runIfChanged(inProject('node_modules', '.fencepost', 'driver'), [lockFile], () => {
    runNpm(
      ['rebuild', 'better-sqlite3', '--ignore-scripts=false', '--loglevel=error'],
      'The SQLite driver could not be built. On Linux install g++, make and python3, then run the command again.',
    );
  });
}

export function generateClient() {
  const input = [inProject('prisma', 'schema.prisma'), lockFile];
  runIfChanged(inProject('prisma', 'generated', '.stamp'), input, () => {
    runNode(
      ['node_modules/prisma/build/index.js', 'generate', '--config', 'prisma/prisma.config.ts', '--no-hints'],
      'The database client could not be generated.',
      {
        // Prisma downloads its schema engine unless this names a file. Generating does not run it, so any file will do.
        PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
        PRISMA_HIDE_UPDATE_MESSAGE: '1',
        CHECKPOINT_DISABLE: '1',
      },
    );
  });
}

export function build() {
  const folders = ['app', 'components', 'content', 'lib', 'prisma'];
  const files = ['next.config.mjs', 'instrumentation.ts', 'package.json', 'package-lock.json', 'tsconfig.json'];
  const input = [...folders.flatMap((name) => productFiles(inProject(name))), ...files.map((name) => inProject(name))];
  runIfChanged(inProject('.next', 'fencepost-build'), input, () => {
    console.log('Building the site…');
    const env = { NODE_ENV: 'production', NEXT_TELEMETRY_DISABLED: '1' };
    runNode(['node_modules/next/dist/bin/next', 'build'], 'The build failed; see above.', env);
    joinScripts(inProject('.next'));
  });
}

/** Does what every command needs: installs the packages, and makes the driver and the client of the database. */
export function prepare() {
  installPackages();
  buildDriver();
  generateClient();
}
