// @ts-check
// Completes Next's standalone folder for `npm pack`, and for an install from a git address.
import fs from 'node:fs';
import path from 'node:path';
import { bundleReader, packedReader } from '../anki/reader/bundle.mjs';
import { isGitInstall, undoGlobalLink } from './git-install.mjs';
import { packedSite, root } from './installation.mjs';
import { build, generateClient, installPackages } from './prepare.mjs';

/** npm also runs `prepare` after a plain `npm install` in a checkout, where building would only take time. */
export const isPacking = () => ['pack', 'publish'].includes(process.env.npm_command ?? '') || isGitInstall();

/** @type {(...parts: string[]) => string} */
const inSite = (...parts) => path.join(packedSite, ...parts);

/** @type {(file: string) => void} */
const remove = (file) => fs.rmSync(file, { recursive: true, force: true });

/** @type {(folder: string) => string[]} */
const filesIn = (folder) =>
  fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .flatMap((entry) => (entry.isFile() ? [path.join(entry.parentPath ?? entry.path, entry.name)] : []));

/** What the site reads while it runs, besides the build and its packages. */
const readByPath = [
  'content/answers',
  'content/lessons',
  'content/questions',
  'content/rubrics',
  'content/use-cases',
  'lib/node/fit/train.mjs',
];

/** Native packages are installed for the user's machine instead, or are needed only to build. */
const leftOut = ['better-sqlite3', '@open-spaced-repetition', 'esbuild', '@esbuild', 'sharp', '@img', 'typescript'];

/** The build refers to packages through links with hashed names, and npm packs no links. */
function replaceLinks() {
  const folder = path.join(root, '.next', 'node_modules');
  const names = fs
    .readdirSync(folder)
    .flatMap((name) => (name.startsWith('@') ? fs.readdirSync(path.join(folder, name)) : [name]));
  const hashes = new RegExp(names.map((name) => name.slice(name.lastIndexOf('-'))).join('|'), 'g');
  for (const file of filesIn(inSite('.next', 'server')).filter((name) => name.endsWith('.js'))) {
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(hashes, ''));
  }
}

/** @returns {Promise<void>} */
export async function pack() {
  undoGlobalLink();
  installPackages();
  generateClient();
  build();
  // Next copies `.env`, and any other file that it thinks the site may read. That could be a database or its key.
  for (const name of fs.readdirSync(packedSite)) if (!['.next', 'node_modules'].includes(name)) remove(inSite(name));
  for (const name of ['.next/node_modules', ...leftOut.map((one) => `node_modules/${one}`)]) remove(inSite(name));
  // The pages again, since their scripts were joined after Next had copied them.
  for (const name of [
    ...readByPath,
    '.next/static',
    '.next/server/app',
    '.next/server/pages',
    'node_modules/.fencepost/trees',
  ]) {
    fs.cpSync(path.join(root, name), inSite(name), { recursive: true });
  }
  for (const file of filesIn(packedSite)) if (/\.(map|nft\.json|d\.ts)$/.test(file)) remove(file);
  replaceLinks();
  fs.writeFileSync(inSite(packedReader), await bundleReader());
}
