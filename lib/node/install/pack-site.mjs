// Copies the built site into the package, with the Next that serves it. As a dependency, Next would bring 250 MB that a
// built site never uses: its compiler, image libraries, source maps and manual.
import fs from 'node:fs';
import path from 'node:path';
import { filesIn, packedSite, root } from './installation.mjs';

/** Files that never run, and nested packages, which are copied only if they are needed. Licences stay. */
const notPacked = /\.(map|d\.[cm]?ts|test\.js)$|\/(?!licen[cs]e)[^/]*\.mdx?$|\/node_modules$/i;

/** Next and React also come in forms for development, for experiments and for bundlers. */
const otherForms = /\.(development|runtime\.dev)\.js$|\/next\/dist\/(esm\/|compiled\/.*-experimental\b)/;

/** @type {(name: string, from: string) => string} Where Node finds that package from that folder. */
function findPackage(name, from) {
  const folder = path.posix.join(from, 'node_modules', name);
  return from === '.' || fs.existsSync(path.join(root, folder)) ? folder : findPackage(name, path.posix.dirname(from));
}

/** @type {(names: string[]) => string[]} The folders of these packages and all that they need, without the optional. */
function withDependencies(names) {
  const folders = new Set(names.map((name) => findPackage(name, '.')));
  for (const folder of folders) {
    const { dependencies = {} } = JSON.parse(fs.readFileSync(path.join(root, folder, 'package.json'), 'utf8'));
    for (const name of Object.keys(dependencies)) folders.add(findPackage(name, folder));
  }
  return [...folders];
}

/** @type {(builtFiles: readonly string[]) => void} */
export function packSite(builtFiles) {
  const packages = withDependencies(['next', 'react', 'react-dom'])
    .flatMap((folder) => filesIn(folder, notPacked))
    .filter((file) => !otherForms.test(file));
  fs.rmSync(packedSite, { recursive: true, force: true });
  for (const file of ['next.config.mjs', 'package.json', ...builtFiles, ...packages]) {
    fs.mkdirSync(path.dirname(path.join(packedSite, file)), { recursive: true });
    fs.copyFileSync(path.join(root, file), path.join(packedSite, file));
  }
}
