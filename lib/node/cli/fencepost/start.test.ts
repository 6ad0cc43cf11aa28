// What stops a start before the database is opened.
// @module-tag slow
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freePort } from '../../../../e2e/support/free-port.ts';
import { expectOneLine, installed } from './command.fixture.ts';
import { withVariable } from './with-variable.ts';

const { newFolder, fencepost } = installed();

test('a port that is taken is named, with the command that chooses another', async () => {
  const server = net.createServer();
  await once(server.listen(0), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as net.AddressInfo;
  expectOneLine(
    fencepost(newFolder(), [], { PORT: port }),
    new RegExp(`Port ${port} is taken.*PORT=3001(" &&)? fencepost\\)?\\n`),
  );
});

test.each(['', 'deep/er/'])('a data folder with a file in its way is named (%s)', async (below) => {
  const file = path.join(newFolder(), 'in-the-way');
  writeFileSync(file, 'a regular file');
  const result = fencepost(newFolder(), [], {
    DATABASE_URL: `file:${file}/${below}fencepost.db`,
    PORT: await freePort(),
  });
  expectOneLine(result, 'Cannot write to the data folder');
  expect(result.stderr).toContain(file);
});

test.each([
  ['linux', 'PORT=3001 npm start'],
  ['darwin', 'PORT=3001 npm start'],
  ['win32', 'in PowerShell, $env:PORT=3001; npm start (in cmd, set "PORT=3001" && npm start)'],
])('on %s the advice is: %s', (platform, advice) => {
  expect(withVariable('PORT=3001', 'npm start', platform)).toBe(advice);
});
