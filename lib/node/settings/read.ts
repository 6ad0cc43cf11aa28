// Reads the settings from the environment and `.env`.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import querystring from 'node:querystring';
import { isInstalled, root } from '#lib/node/install/installation.mjs';
import { codeOf, stop, warn } from '#lib/node/install/report.mjs';
import { mixesEncodings, parseEnvFile } from './env-file.ts';
import type { SettingSources } from './model-settings.ts';
import { type Environment, isPostgresUrl, minSecretLength, parseEnvironment, variables } from './schema.ts';

export type SiteSettings = Environment & {
  readonly database: { readonly file: string } | { readonly url: string };
  /** The files that were read. */
  readonly envFiles: readonly string[];
  readonly readFrom: SettingSources;
};

export function userDataFolder(
  platform: string = process.platform,
  env: Record<string, string | undefined> = process.env,
  home = os.homedir(),
): string {
  if (platform === 'win32') return path.join(env.LOCALAPPDATA || path.join(home, 'AppData', 'Local'), 'fencepost');
  if (platform === 'darwin') return path.join(home, 'Library', 'Application Support', 'fencepost');
  const chosen = env.XDG_DATA_HOME ?? '';
  return path.join(path.isAbsolute(chosen) ? chosen : path.join(home, '.local', 'share'), 'fencepost');
}

export const dataFolder = (): string => (isInstalled ? userDataFolder() : path.join(root, 'data'));

const maxBytes = 100_000;

function bytesOf(file: string): Buffer | null {
  try {
    if (fs.statSync(file).size > maxBytes) stop(`${file} is too large for settings: over ${maxBytes} bytes.`);
    return fs.readFileSync(file);
  } catch (error) {
    if (codeOf(error) === 'EISDIR') stop(`${file} is a folder. It must be a text file with lines such as PORT=3000.`);
    if (!['ENOENT', 'ENOTDIR'].includes(codeOf(error))) stop(`Cannot read ${file} (${codeOf(error)}).`);
    if (fs.existsSync(`${file}.txt`)) warn(`${file}.txt is not read. Rename it to .env.`);
    return null;
  }
}

/** Next expands `$NAME` in a value from a file, so existing sessions are signed with the expanded key. */
function expanded(secret: string): string {
  const text = secret
    .replace(/(?<!\\)\$\{?(\w+)(?::-([^}\\]*))?\}?/g, (_, name, fallback) => process.env[name] || fallback || '')
    .replaceAll('\\$', '$');
  return text.length >= minSecretLength ? text : secret;
}

function valuesIn(file: string, bytes: Buffer): Map<string, string> {
  if (mixesEncodings(bytes)) stop(`${file} is partly UTF-16, as after PowerShell's >>. Save it as UTF-8.`);
  const values = new Map<string, string>();
  for (const { line, name, value } of parseEnvFile(bytes)) {
    const place = `${file}, line ${line}`;
    const known = name.toUpperCase();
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

function fileOf(url: string, folder: string): string {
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

/** The driver reads these files for each connection, and the site has another working folder than its command. */
const withWholePaths = (url: string, folder: string): string =>
  url.replace(/(?<=[?&]ssl(?:rootcert|cert|key)=)[^&#]+/g, (file) =>
    file === 'system' || path.isAbsolute(querystring.unescape(file))
      ? file
      : encodeURIComponent(folder + path.sep) + file,
  );

/** Adds the values of `.env` to the environment, which goes first. */
export function readSettings(): SiteSettings {
  const here = isInstalled ? process.cwd() : root;
  const envFiles: string[] = [];
  const sources = new Map<string, string>();
  const files = [...new Set(isInstalled ? [here, dataFolder()] : [here])].map((folder) => path.join(folder, '.env'));
  const readFrom = { given: { ...process.env }, files };
  for (const file of files) {
    const bytes = bytesOf(file);
    if (bytes) envFiles.push(file);
    for (const [name, value] of bytes ? valuesIn(file, bytes) : []) {
      if (process.env[name] !== undefined) continue;
      process.env[name] = value;
      sources.set(name, file);
    }
  }
  const settings = parseEnvironment(process.env, sources);
  const { NEXTAUTH_URL, DATABASE_URL } = settings;
  if (!/^\/(api\/auth\/?)?$/.test(new URL(NEXTAUTH_URL).pathname)) {
    warn('NEXTAUTH_URL has a path, but Fencepost needs a host of its own. Signing in may fail.');
  }
  const folder = path.dirname(sources.get('DATABASE_URL') ?? path.join(here, '.env'));
  if (DATABASE_URL && isPostgresUrl(DATABASE_URL)) {
    return { ...settings, database: { url: withWholePaths(DATABASE_URL, folder) }, envFiles, readFrom };
  }
  const file = DATABASE_URL ? fileOf(DATABASE_URL, folder) : path.join(dataFolder(), 'fencepost.db');
  return { ...settings, database: { file }, envFiles, readFrom };
}
