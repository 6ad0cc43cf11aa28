// A stamp records a finished step: a hash of its input, and the size of each file that it made. It counts only while
// the disk agrees with both.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { filesIn, root } from './installation.mjs';

/** What cannot change the site. */
const notInput = /\.(test|e2e|fixture)\.tsx?$|\/(generated|\.[^/]*)$/;

/** @type {Map<string, string>} Several steps have the same input, and a start reads it once. */
const digests = new Map();

/** @type {(name: string) => string} Of a file or a folder. */
function digestOf(name) {
  const hash = createHash('sha1');
  for (const file of filesIn(name, notInput)) hash.update(`${file}\0`).update(fs.readFileSync(`${root}/${file}`));
  return hash.digest('hex');
}

/** @type {(names: readonly string[]) => string} */
function hashOf(names) {
  // Native packages are made for one system and one version of Node's binary interfaces.
  const { platform, arch, versions } = process;
  for (const name of names) if (!digests.has(name)) digests.set(name, digestOf(name));
  const inputs = names.map((name) => digests.get(name));
  return [platform, arch, versions.modules, versions.napi, ...inputs].join();
}

/** @type {(file: string) => number} */
const sizeOf = (file) => fs.statSync(`${root}/${file}`).size;

/** @typedef {{ isValid(): boolean, remove(): void, write(output: readonly string[]): void }} Stamp */

/** @type {(name: string, input: readonly string[]) => Stamp} */
export function openStamp(name, input) {
  const file = path.join(root, name);
  // Taken before the step runs, so that an edit meanwhile makes it run again.
  const hash = hashOf(input);
  return {
    isValid() {
      try {
        /** @type {{ hash: string, sizes: [string, number][] }} */
        const stored = JSON.parse(fs.readFileSync(file, 'utf8'));
        return stored.hash === hash && stored.sizes.every(([made, size]) => sizeOf(made) === size);
      } catch {
        return false;
      }
    },
    remove: () => fs.rmSync(file, { force: true }),
    write(output) {
      fs.mkdirSync(path.dirname(file), { recursive: true });
      fs.writeFileSync(file, JSON.stringify({ hash, sizes: output.map((made) => [made, sizeOf(made)]) }));
    },
  };
}
