// @module-tag slow
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { CodeError } from '#lib/lock/index.ts';
import { openLock } from '../entry/open-lock.ts';
import { nodeInterpreter } from '../interpreter.fixture.ts';

const interpreter = await nodeInterpreter();

/** The commands of the first turn, or the message that ends the check. */
function firstTurn(body) {
  const source = `export async function withLock(ctx, work) { ${body}; ctx.redis.get('end'); }`;
  try {
    const { sandbox } = openLock(interpreter, { source });
    onTestFinished(sandbox.close);
    return JSON.stringify(sandbox.codeWith(30).play('A', [{ answer: { call: 'A' }, clock: null }]).actions);
  } catch (error) {
    if (error instanceof CodeError) return error.message;
    throw error;
  }
}

test('no module and no client reaches a server', async () => {
  const visitors = [];
  const server = createServer((socket) => visitors.push(socket.remotePort) && socket.destroy());
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address();
  for (const body of [
    `fetch('http://127.0.0.1:${port}')`,
    `require('net').connect(${port}, '127.0.0.1')`,
    `require('node:http').get('http://127.0.0.1:${port}')`,
  ])
    firstTurn(body);
  for (const client of [
    `new (require('ioredis'))('redis://127.0.0.1:${port}')`,
    `(await require('redis').createClient({ url: 'redis://127.0.0.1:${port}' }).connect())`,
    `new (require('@upstash/redis').Redis)({ url: 'http://127.0.0.1:${port}', token: 'none' })`,
  ])
    expect(firstTurn(`await ${client}.get('asked')`)).toContain('["GET","asked"]');

  // The server takes connections in their order, so any other would come before this one.
  const own = connect(port, '127.0.0.1');
  await once(own, 'connect');
  const { localPort } = own;
  await once(own.resume(), 'close');
  expect(visitors).toEqual([localPort]);
});

test('no module reads or writes a file, starts a program or sees the real environment', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'fencepost-reach-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = (name) => JSON.stringify(path.join(folder, name));
  writeFileSync(path.join(folder, 'kept.json'), '"private"');
  vi.stubEnv('OWN_SETTING', 'private');
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const body of [
    `ctx.redis.get(String(require('fs').readFileSync(${file('kept.json')})))`,
    `ctx.redis.get(String(await require('node:fs/promises').readFile(${file('kept.json')})))`,
    `ctx.redis.get(String(require(${file('kept.json')})))`,
    `require('fs').writeFileSync(${file('written')}, '')`,
    `require('child_process').execFileSync('touch', [${file('touched')}])`,
    'ctx.redis.get(String(process.env.OWN_SETTING))',
  ])
    expect(firstTurn(body)).not.toContain('private');
  expect(readdirSync(folder)).toEqual(['kept.json']);
});
