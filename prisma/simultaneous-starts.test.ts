// Processes that migrate one database at the same time do not disturb each other.
import { spawn } from 'node:child_process';
import { expect, test } from 'vitest';
import { all, databaseAfter, expectWhole, root, rowsIn } from './databases.fixture.ts';

test('if several processes start at once, one does the work and none fails', async () => {
  const file = await databaseAfter(all.slice(0, -1));
  const before = rowsIn(file);
  const start = async () => {
    const child = spawn(process.execPath, ['prisma/migrate.mjs', file], { cwd: root });
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (printed += text));
    const code = await new Promise((resolve) => child.once('close', resolve));
    return { code, printed };
  };
  const results = await Promise.all([start(), start(), start()]);
  expect(results.filter(({ code }) => code !== 0)).toEqual([]);
  expect(results.map(({ printed }) => printed).join('')).toBe(`Applied migration ${all.at(-1)!.name}\n`);
  expectWhole(file, before);
});
