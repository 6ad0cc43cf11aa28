import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import { withStepLock } from './step-lock.mjs';

const folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-step-'));
const file = path.join(folder, 'lock');
afterAll(() => rmSync(folder, { recursive: true }));

test('a second start waits for the first, also if that one fails', async () => {
  const events: string[] = [];
  const first = withStepLock(file, async () => {
    await setImmediate();
    events.push('first');
    throw new Error('failed');
  });
  await Promise.allSettled([first, withStepLock(file, async () => void events.push('second'))]);
  expect([events, readdirSync(folder)]).toEqual([['first', 'second'], []]);
});

test.each([
  ['has ended', () => spawnSync(process.execPath, ['--version']).pid, new Date()],
  ['no longer renews it', () => process.ppid, new Date(0)],
])('the lock is taken over from a process that %s', async (_, holder, renewedAt) => {
  writeFileSync(file, String(holder()));
  utimesSync(file, renewedAt, renewedAt);
  await withStepLock(file, async () => {});
  expect(readdirSync(folder)).toEqual([]);
});
