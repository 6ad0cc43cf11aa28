import { chmodSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { folder, run } from './databases.fixture.ts';
import { withLockFile } from './lock-file.ts';

const work = async (): Promise<string> => 'done';

test('a second holder is refused, and work that fails releases the lock', async () => {
  const file = path.join(folder, 'taken.lock');
  await expect(withLockFile(file, () => withLockFile(file, work))).rejects.toMatchObject({ code: 'SQLITE_BUSY' });
  expect(await withLockFile(file, work)).toBe('done');
});

test('a lock file with text in it, or without a folder, is refused by its name', async () => {
  const file = path.join(folder, 'text.lock');
  writeFileSync(file, '12345\n');
  await expect(withLockFile(file, work)).rejects.toThrow(`${file} cannot be locked`);
  await expect(withLockFile(path.join(folder, 'none', 'a.lock'), work)).rejects.toThrow('a.lock cannot be created');
});

test('a lock file that can only be read is refused', () => {
  const file = path.join(folder, 'read-only.lock');
  writeFileSync(file, '', { mode: 0o444 });
  chmodSync(folder, 0o755);
  // Root may write any file, so the process gives up its rights once it has loaded the driver.
  const script = `import Sqlite from 'better-sqlite3';
    import { withLockFile } from './lib/node/store/sqlite/lock-file.ts';
    new Sqlite(':memory:').close();
    if (process.getuid?.() === 0) process.setuid('nobody');
    await withLockFile(${JSON.stringify(file)}, async () => {});`;
  expect(
    run(process.execPath, '--import', './lib/node/install/typescript.mjs', '--input-type=module', '--eval', script)
      .stderr,
  ).toContain(`${file} cannot be locked`);
});
