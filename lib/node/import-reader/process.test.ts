// @module-tag slow
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { wasKilled } from './process.ts';

test.each([
  ["process.kill(process.pid, 'SIGKILL')", true],
  ["throw new Error('a bug')", false],
])('whether a process that runs %s was killed is %s', async (program, expected) => {
  expect(await promisify(execFile)(process.execPath, ['--eval', program]).catch(wasKilled)).toBe(expected);
});

test.each([
  [{ code: 1, stderr: '' }, true],
  [{ code: 134, stderr: 'JavaScript heap out of memory' }, true],
  [{ code: 1, stderr: 'Error: a bug' }, false],
  [{ code: 'ABORT_ERR', stderr: '' }, false],
])('whether %j means killed is %s on Windows, and false on Linux', (error, expected) => {
  expect(wasKilled(error, 'win32')).toBe(expected);
  expect(wasKilled(error, 'linux')).toBe(false);
});
