// @ts-check
// The settings, from the environment and `.env`, with a default for each. A wrong one ends the program with one line.
// Only Node's built-ins are imported, because this runs before the packages are installed.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { mixesEncodings, parseEnvFile } from './env-file.mjs';
import { isInstalled, root, userDataFolder } from './installation.mjs';
import { codeOf, stop, warn } from './report.mjs';
import { minSecretLength, variables } from './variables.mjs';

/**
 * @typedef {object} Settings
 * @property {number} port
 * @property {string | undefined} listenAddress
 * @property {string} siteUrl
 * @property {string} databaseFile
 * @property {readonly string[]} envFiles the files that were read
 */

const mostBytes = 100_000;

/** @type {(file: string) => Buffer | null} */
function bytesOf(file) {
  try {
    if (fs.statSync(file).size > mostBytes) stop(`${file} is too large for settings: over ${mostBytes} bytes.`);
    return fs.readFileSync(file);
  } catch (error) {
    if (codeOf(error) === 'EISDIR') stop(`${file} is a folder. It must be a text file with lines such as PORT=3000.`);
    if (!['ENOENT', 'ENOTDIR'].includes(codeOf(error))) stop(`Cannot read ${file} (${codeOf(error)}).`);
    if (fs.existsSync(`${file}.txt`)) warn(`${file}.txt is not read. Rename it to .env.`);
    return null;
  }
}

/**
 * Next expands `$NAME` in a value from a file, so existing sessions are signed with the expanded key.
 *
 * @type {(secret: string) => string}
 */
function expanded(secret) {
  const text = secret
    .replace(/(?<!\\)\$\{?(\w+)(?::-([^}\\]*))?\}?/g, (_, name, fallback) => process.env[name] || fallback || '')
    .replaceAll('\\$', '$');
  return text.length >= minSecretLength ? text : secret;
}

/** @type {(file: string, bytes: Buffer) => Map<string, string>} */
function valuesIn(file, bytes) {
  if (mixesEncodings(bytes)) stop(`${file} is partly UTF-16, as after PowerShell's >>. Save it as UTF-8.`);
  const values = new Map();
  for (const { line, name, value } of parseEnvFile(bytes)) {
    const [place, known] = [`${file}, line ${line}`, name.toUpperCase()];
    const isKnown = Object.hasOwn(variables, known);
    // Going on without a setting could open a new, empty database.
    if (value === null && isKnown) stop(`${place}: write it as ${known}=value.`);
    if (value === null) warn(`${place} is skipped: it is not NAME=value.`);
    else if (!isKnown) warn(`${place}: ${name} is not a setting of Fencepost.`);
    // An unknown name may be meant for Node, such as TZ.
    if (value !== null) values.set(isKnown ? known : name, known === 'NEXTAUTH_SECRET' ? expanded(value) : value);
  }
  return values;
}

/** @type {(url: string, folder: string) => string} */
function fileOf(url, folder) {
  const given = url.slice('file:'.length);
  const literal = path.resolve(folder, given);
  // Earlier releases took `~` and `?` literally, and the database that they made must still open.
  if (fs.existsSync(literal)) return literal;
  const name = given.replace(/\?.*/s, '').replace(/^\/+(?=[a-z]:[\\/])/i, '');
  return path.resolve(
    folder,
    name.replace(/^~(?=[\\/])/, () => os.homedir()),
  );
}

/**
 * Adds the values of `.env` to the environment, which goes first.
 *
 * @returns {Settings}
 */
export function readSettings() {
  const here = isInstalled ? process.cwd() : root;
  const dataFolder = isInstalled ? userDataFolder() : path.join(root, 'data');
  const envFiles = [];
  /** @type {Map<string, string>} */
  const sources = new Map();
  for (const folder of new Set(isInstalled ? [here, dataFolder] : [here])) {
    const file = path.join(folder, '.env');
    const bytes = bytesOf(file);
    if (bytes) envFiles.push(file);
    for (const [name, value] of bytes ? valuesIn(file, bytes) : []) {
      if (process.env[name] !== undefined) continue;
      process.env[name] = value;
      sources.set(name, file);
    }
  }
  for (const [name, { must, accepts, isSecret }] of Object.entries(variables)) {
    const value = process.env[name];
    if (!value || !accepts || accepts(value)) continue;
    const source = sources.has(name) ? `${sources.get(name)}: ` : '';
    stop(`${source}${name} must ${must}${isSecret ? '' : `; it is "${value}"`}.`);
  }
  const { PORT, LISTEN_ADDRESS, NEXTAUTH_URL, DATABASE_URL, SMTP_URL, MAIL_FROM } = process.env;
  if (SMTP_URL && !MAIL_FROM) stop('SMTP_URL needs MAIL_FROM, the address that sends the mails.');
  if (NEXTAUTH_URL && !/^\/(api\/auth\/?)?$/.test(new URL(NEXTAUTH_URL).pathname)) {
    warn('NEXTAUTH_URL has a path, but Fencepost needs a host of its own. Signing in may fail.');
  }
  const port = Number(PORT || 3000);
  const folder = path.dirname(sources.get('DATABASE_URL') ?? path.join(here, '.env'));
  return {
    port,
    listenAddress: LISTEN_ADDRESS || undefined,
    siteUrl: NEXTAUTH_URL || `http://localhost:${port}`,
    databaseFile: DATABASE_URL ? fileOf(DATABASE_URL, folder) : path.join(dataFolder, 'fencepost.db'),
    envFiles,
  };
}
