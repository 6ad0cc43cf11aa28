// @module-tag slow
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { freePort } from './free-port.ts';

test('a port is free, and below those that the system hands out', async () => {
  const port = await freePort();
  expect(port).toBeLessThan(32_768);
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  await once(server.close(), 'close');
});

test('a port that is not in use yet goes to no other caller, here or in another process', async () => {
  const ours = await Promise.all([freePort(), freePort(), freePort()]);
  const loader = new URL('../../lib/node/install/typescript.mjs', import.meta.url).href;
  const file = JSON.stringify(new URL('./free-port.ts', import.meta.url));
  const script = `import(${file}).then(async ({ freePort }) => console.log(String(await freePort())))`;
  const theirs = Number(execFileSync(process.execPath, ['--import', loader, '-e', script], { encoding: 'utf8' }));
  expect(theirs).toBeGreaterThan(0);
  expect(new Set([...ours, theirs]).size).toBe(4);
});
