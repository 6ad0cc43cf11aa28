// The folder of the database, and the key that signs sessions, which is stored beside it.
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { codeOf, stop } from '#lib/node/install/report.mjs';
import { minSecretLength } from './schema.ts';

/** Makes the folder of the database, and checks that both can be written. */
export function openDataFolder(databaseFile: string): void {
  const folder = path.dirname(databaseFile);
  const probe = path.join(folder, `.probe-${process.pid}`);
  try {
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
    fs.writeFileSync(probe, '');
    fs.rmSync(probe);
    if (fs.existsSync(databaseFile)) fs.accessSync(databaseFile, fs.constants.R_OK | fs.constants.W_OK);
  } catch (error) {
    stop(`Cannot write to the data folder ${folder} (${codeOf(error)}). Make it writable or set DATABASE_URL.`);
  }
  if (fs.statSync(databaseFile, { throwIfNoEntry: false })?.isDirectory()) {
    stop(
      `${databaseFile} is a folder. DATABASE_URL must name a file, such as ${path.join(databaseFile, 'fencepost.db')}.`,
    );
  }
}

export const secretFileOf = (databaseFile: string): string => path.join(path.dirname(databaseFile), 'nextauth-secret');

/** The key in use: from the environment, or else from its file. Null if there is none yet. */
export function existingSecret(databaseFile: string): string | null {
  if (process.env.NEXTAUTH_SECRET) return process.env.NEXTAUTH_SECRET;
  const file = secretFileOf(databaseFile);
  const stored = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').trim() : '';
  return stored.length >= minSecretLength ? stored : null;
}

export function storeSecret(databaseFile: string, secret: string): void {
  const file = secretFileOf(databaseFile);
  const newFile = `${file}.${process.pid}`;
  try {
    fs.writeFileSync(newFile, secret, { mode: 0o600, flush: true });
    // Renaming is atomic: a second server that starts now never reads half a key.
    fs.renameSync(newFile, file);
  } catch (error) {
    stop(`Cannot write ${file} (${codeOf(error)}).`);
  }
}

export const newSecret = (): string => randomBytes(32).toString('base64url');

/** Makes the key if there is none. */
export function sessionSecret(databaseFile: string): string {
  if (!existingSecret(databaseFile)) storeSecret(databaseFile, newSecret());
  return existingSecret(databaseFile) ?? '';
}
