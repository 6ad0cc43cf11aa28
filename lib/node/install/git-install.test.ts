// The state that npm leaves during a global install from git, with a stub for npm.
import { lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { installed } from '#lib/node/cli/fencepost/command.fixture.ts';

const { root, newFolder, node } = installed();

function globalFolderAfter(env: object): string {
  const prefix = newFolder();
  const folder = path.join(prefix, 'lib', 'node_modules', 'fencepost');
  mkdirSync(path.dirname(folder), { recursive: true });
  symlinkSync(root, folder);
  writeFileSync(path.join(root, 'package-lock.json'), '{}');
  const npm = path.join(prefix, 'npm.js');
  writeFileSync(
    npm,
    "require('node:fs').mkdirSync(process.argv.join().match(/--prefix=([^,]+)/)[1] + '/node_modules')",
  );
  const program = `
    import fs from 'node:fs';
    import { withoutGlobalLink } from '${root}/lib/node/install/git-install.mjs';
    await withoutGlobalLink(async () => fs.writeFileSync('during-build', fs.readdirSync('${folder}').join()));`;
  const settings = { ...env, npm_config_global_prefix: prefix, npm_execpath: npm };
  expect(node(prefix, ['--input-type=module', '-e', program], settings)).toMatchObject({ status: 0, stderr: '' });
  return folder;
}

test('the link to npm’s temporary clone becomes a folder, which gets the dependencies after the build', () => {
  const folder = globalFolderAfter({ _PACOTE_NO_PREPARE_: 'git+file:///fencepost' });
  expect([lstatSync(folder).isDirectory(), readdirSync(folder)]).toEqual([true, ['node_modules']]);
  expect(readFileSync(path.join(folder, '../../../during-build'), 'utf8')).toBe('');
});

test('a link that a developer made to their checkout stays', () => {
  expect(lstatSync(globalFolderAfter({})).isSymbolicLink()).toBe(true);
});
