// @ts-check
// The commands of `fencepost`. Each loads its code only when the packages that it needs are there.
import path from 'node:path';
import { adviceFor } from '#prisma/advice.mjs';
import { health } from './health.mjs';
import { checkDriver, commandName, isInstalled, root, userDataFolder } from './installation.mjs';
import { prepare } from './prepare.mjs';
import { stop } from './report.mjs';
import { readSettings } from './settings.mjs';
import { start } from './start.mjs';
import { variables } from './variables.mjs';

/** @typedef {import('./settings.mjs').Settings} Settings */
/** @typedef {{ name: string, operand?: string, about: string, run(settings: Settings, operand: string): Promise<void> }} Command */

/** @type {<Module>(load: () => Promise<Module>) => Promise<Module>} */
async function withDriver(load) {
  if (!isInstalled) prepare();
  await checkDriver();
  return load();
}

/**
 * `npm run` starts in the project's folder, but a path was typed where the operator is.
 *
 * @type {(file: string) => string}
 */
const typedPath = (file) =>
  path.resolve((process.env.npm_lifecycle_event === 'fencepost' && process.env.INIT_CWD) || '', file);

/** @type {readonly Command[]} */
export const commands = [
  {
    name: 'start',
    about: 'serve the site; also without a command',
    run: start,
  },
  {
    name: 'backup',
    operand: 'FILE',
    about: 'copy all data and the session key, also while the site runs',
    run: async (settings, file) => (await withDriver(() => import('./backup.mjs'))).backup(settings, typedPath(file)),
  },
  {
    name: 'restore',
    operand: 'FILE',
    about: 'replace all data by a backup; stop the site first',
    run: async (settings, file) => (await withDriver(() => import('./restore.mjs'))).restore(settings, typedPath(file)),
  },
  {
    name: 'reset-password',
    operand: 'EMAIL',
    about: 'print a link with which this user chooses a new password',
    run: async (settings, email) =>
      (await withDriver(() => import('./reset-password.mjs'))).resetPassword(settings, email),
  },
  {
    name: 'health',
    about: 'exit with 0 if the running site can save',
    run: health,
  },
];

/** @returns {string} */
export function help() {
  /** @type {(name: string, about: string) => string} */
  const line = (name, about) => `  ${name.padEnd(22)}${about}`;
  const [data, envFile] = isInstalled
    ? [userDataFolder(), 'in this folder or the data folder']
    : [path.join(root, 'data'), `in ${root}`];
  return [
    'Fencepost teaches distributed locks for a system-design interview.',
    '\nusage: fencepost [COMMAND] | --help | --version\n',
    ...commands.map(({ name, operand = '', about }) => line(`${name} ${operand}`, about)),
    `\nSettings are environment variables, or lines of a file .env ${envFile}:\n`,
    ...Object.entries(variables).map(([name, { about }]) => line(name, about)),
    `\nData folder: ${data}`,
    'Manual: /manual/running on the site',
  ].join('\n');
}

/**
 * Does the work with the settings. Whatever goes wrong ends the program with one line.
 *
 * @type {(work: (settings: Settings) => Promise<void>) => Promise<void>}
 */
export async function withAdvice(work) {
  const settings = readSettings();
  try {
    await work(settings);
  } catch (error) {
    stop(adviceFor(error, settings.databaseFile, commandName) ?? /** @type {Error} */ (error).message);
  }
}
