// The state that npm leaves during a global install from git. e2e/operation/git-install.e2e.ts runs the real one.
// @module-tag slow
import { lstatSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { installed } from '#lib/node/cli/fencepost/command.fixture.ts';

const { root, newFolder, node } = installed();

function globalFolderAfter(env: object): string {
  const prefix = newFolder();
  const folder = path.join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'fencepost');
  mkdirSync(path.dirname(folder), { recursive: true });
  symlinkSync(root, folder, 'junction');
  const program = `(await import("${pathToFileURL(root)}/lib/node/install/git-install.mjs")).removeGlobalLink()`;
  const settings = { ...env, npm_config_global_prefix: prefix };
  expect(node(prefix, ['--input-type=module', '-e', program], settings)).toMatchObject({ status: 0, stderr: '' });
  return folder;
}

test('the link to npm’s temporary clone becomes an empty folder', () => {
  const folder = globalFolderAfter({ _PACOTE_NO_PREPARE_: 'git+file:///fencepost' });
  expect([lstatSync(folder).isDirectory(), readdirSync(folder)]).toEqual([true, []]);
});

test('a link that a developer made to their checkout stays', () => {
  expect(lstatSync(globalFolderAfter({})).isSymbolicLink()).toBe(true);
});
