// Which SQLite driver is loaded, with stubs for its two packages and for Node's version.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { chooseDriver } from './choose-driver.cjs';

test.each([
  ['20.19.0', '9', true, 'better-sqlite3'],
  ['22.13.1', '9', true, 'better-sqlite3'],
  ['22.14.0', '10', true, 'better-sqlite3-13'],
  ['22.14.0', '10', false, 'better-sqlite3'],
  ['24.19.0', '10', true, 'better-sqlite3-13'],
  ['24.19.0', '10', false, 'better-sqlite3-13'],
])('Node %s with Node-API %s, where the binary of 13 loads (%s), gets %s', (node, napi, loads, name) => {
  expect(chooseDriver({ node, napi }, () => loads)).toBe(name);
});

const built = (version: number): string =>
  `module.exports = class { static version = ${version}; close() { return { open: false }; } }`;
const unbuilt = "module.exports = class { constructor() { throw new Error('no binary'); } }";

/** What the expression prints on that Node, in a project with these packages. */
function printed(node: 20 | 24, packages: Record<string, string>, expression: string): string {
  const project = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'fencepost-driver-')));
  onTestFinished(() => rmSync(project, { recursive: true }));
  cpSync('lib/node/install', `${project}/lib/node/install`, { recursive: true });
  for (const [name, text] of Object.entries(packages)) {
    mkdirSync(`${project}/node_modules/${name}`, { recursive: true });
    writeFileSync(`${project}/node_modules/${name}/index.js`, text);
  }
  const program = `
    Object.defineProperty(process, 'versions', { value: { node: '${node}.19.0', napi: '${node === 20 ? 9 : 10}' } });
    const driver = await import('./lib/node/install/driver.mjs');
    const driverUrl = (await import('node:url')).pathToFileURL(driver.driverFile);
    const versionOf = async (name) => (await import(name)).default.version;
    console.log(${expression});`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { cwd: project });
  return `${stdout}${stderr}`.trim().replace(project, 'PROJECT');
}

test.each([
  [20, '12 12'],
  [24, '13 13'],
] as const)('on Node %i the bundles and the tests of a clone load the versions %s', (node, versions) => {
  const packages = { 'better-sqlite3': built(12), 'better-sqlite3-13': built(13) };
  const both = "...(driver.linkDriver() ?? []), await versionOf(driverUrl), await versionOf('better-sqlite3')";
  expect(printed(node, packages, both)).toBe(versions);
});

test.each([
  [24, { 'better-sqlite3': unbuilt, 'better-sqlite3-13': built(13) }, 'null'],
  [24, { 'better-sqlite3': built(12) }, 'The SQLite driver for this Node is missing. Install Fencepost again.'],
  [
    24,
    { 'better-sqlite3-13': unbuilt },
    'run this in PROJECT: npm run build-release --prefix=node_modules/better-sqlite3-13',
  ],
  [20, { 'better-sqlite3': unbuilt }, 'run this in PROJECT: npm rebuild better-sqlite3 --ignore-scripts=false'],
  [20, {}, /Install Fencepost again, with .+ at hand\. Installed with Node 22\.14 or later/],
] as const)(
  'an operator learns what the driver lacks, and the command still loads (%#)',
  { tags: 'slow' },
  (node, packages, advice) => {
    expect(printed(node, packages, 'await import(driverUrl) && driver.driverProblem()')).toMatch(advice);
  },
);
