// What an operator is told about the SQLite driver, with a stub for its package.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { driverProblem } from './driver.mjs';

test('the installed driver has a binary for this system', () => {
  expect(driverProblem()).toBeNull();
});

test('an operator learns where to build a driver that has no binary', () => {
  const project = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'fencepost-driver-')));
  onTestFinished(() => rmSync(project, { recursive: true }));
  cpSync('lib/node/install', `${project}/lib/node/install`, { recursive: true });
  const driver = path.join(project, 'node_modules', 'better-sqlite3');
  mkdirSync(driver, { recursive: true });
  writeFileSync(`${driver}/package.json`, '{}');
  writeFileSync(`${driver}/index.js`, "module.exports = class { constructor() { throw new Error('no binary'); } }");
  const program = "require('./lib/node/install/driver.mjs').driverProblem()";
  const { stdout } = spawnSync(process.execPath, ['--print', program], { cwd: project, encoding: 'utf8' });
  expect(stdout).toContain(`run this in ${driver}: npm run build-release`);
});
