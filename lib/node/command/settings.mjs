// The settings of the server, from the environment and `.env`, with a default for each. A wrong one ends the program with one line.
// Only Node's built-ins are imported, because this runs before the packages are installed.
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..');

const minSecretLength = 16;

/** Prints the reason and ends the program. */
export function stop(reason) {
  console.error(`fencepost: ${reason}`);
  process.exit(1);
}

export function checkNode(version = process.versions.node) {
  const [major, minor] = version.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19)) {
    stop(`Node ${version} is too old. Install Node 20.19 or later (https://nodejs.org) and run the command again.`);
  }
}

export function readSettings() {
  const envFile = path.join(root, '.env');
  // Node 21.0 to 21.6 cannot do this.
  if (fs.existsSync(envFile)) process.loadEnvFile?.(envFile);
  const { PORT = '3000', NEXTAUTH_SECRET, NEXTAUTH_URL, DATABASE_URL = 'file:./data/fencepost.db' } = process.env;
  if (!/^\d+$/.test(PORT) || Number(PORT) < 1 || Number(PORT) > 65535) {
    stop(`PORT must be a number from 1 to 65535; it is "${PORT}".`);
  }
  if (NEXTAUTH_SECRET && NEXTAUTH_SECRET.length < minSecretLength) {
    stop(`NEXTAUTH_SECRET must have at least ${minSecretLength} characters. Leave it out to have one made.`);
  }
  if (NEXTAUTH_URL && !/^https?:\/\//.test(NEXTAUTH_URL)) {
    stop(`NEXTAUTH_URL must be an address such as http://localhost:3000; it is "${NEXTAUTH_URL}".`);
  }
  if (!/^file:./.test(DATABASE_URL)) {
    stop(`DATABASE_URL must be a SQLite file such as file:./data/fencepost.db; it is "${DATABASE_URL}".`);
  }
  return { port: Number(PORT), databaseFile: path.resolve(root, DATABASE_URL.slice('file:'.length)) };
}

/** Makes the folder of the database, and checks that both can be written. */
export function openDataFolder(databaseFile) {
  const folder = path.dirname(databaseFile);
  const probe = path.join(folder, `.probe-${process.pid}`);
  try {
    fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(probe, '');
    fs.rmSync(probe);
    if (fs.existsSync(databaseFile)) fs.accessSync(databaseFile, fs.constants.R_OK | fs.constants.W_OK);
  } catch (error) {
    stop(`Cannot write to the data folder ${folder} (${error.code}). Make it writable or set DATABASE_URL.`);
  }
}

/** The key that signs sessions: from the environment, or else made once and stored beside the database for its owner only. */
export function sessionSecret(databaseFile) {
  if (process.env.NEXTAUTH_SECRET) return process.env.NEXTAUTH_SECRET;
  const file = path.join(path.dirname(databaseFile), 'nextauth-secret');
  const stored = () => (fs.existsSync(file) ? fs.readFileSync(file, 'utf8').trim() : '');
  if (stored().length >= minSecretLength) return stored();
  const newFile = `${file}.${process.pid}`;
  try {
    fs.writeFileSync(newFile, randomBytes(32).toString('base64url'), { mode: 0o600 });
    // Renaming is atomic: a second server that starts now never reads half a key.
    fs.renameSync(newFile, file);
  } catch (error) {
    stop(`Cannot write ${file} (${error.code}).`);
  }
  return stored();
}
