// Ends a start in the middle of each step, and starts again at once.
// @module-tag slow
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needsUnix } from '../../../e2e/support/programs.ts';
import { newClone } from './clone.fixture.ts';

type Hanging = { pid: number; ppid: number; ended: Promise<unknown> };

/** Resolves once the step's program and its child both hang. */
async function startUntil(step: string, command: string[]) {
  const server = net.createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const clone = newClone();
  const sockets: net.Socket[] = [];
  onTestFinished(() => void sockets.map((socket) => socket.destroy()));
  const first = clone.launch(command, { HANG: step, TEST_PORT: server.address().port });
  const hanging: Hanging[] = [];
  await new Promise((resolve) =>
    server.on('connection', async (socket) => {
      sockets.push(socket);
      const ended = new Promise((end) => socket.on('error', end).on('close', end));
      const [data] = await once(socket, 'data');
      if (hanging.push({ ...JSON.parse(data), ended }) === 2) resolve(null);
    }),
  );
  const program = hanging.find(({ pid }) => hanging.some(({ ppid }) => ppid === pid))!;
  return {
    pids: { start: first.child.pid, group: -first.child.pid, program: program.pid, supervisor: program.ppid },
    async expectRecovery() {
      await once(first.child, 'exit');
      const second = await clone.start();
      expect(second).toMatchObject({ status: 0, stderr: '', stdout: expect.stringContaining('Serving') });
      expect(second.steps).toContain(step);
      // A process that lives on keeps its connection, and the test times out.
      await Promise.all([first.ended, ...hanging.map(({ ended }) => ended)]);
    },
  };
}

const steps = ['install', 'generate', 'bundle', 'driver', 'build'];
const setup = [process.execPath, 'lib/node/install/setup.mjs', 'start'];

describe('no child outlives a start, and the next start serves', () => {
  test.each(steps)('after a kill in the step “%s”', async (step) => {
    const { pids, expectRecovery } = await startUntil(step, setup);
    process.kill(pids.start, 'SIGKILL');
    await expectRecovery();
  });

  test.runIf(process.platform === 'linux')('after a kill of what is named like Node, which npm is not', async () => {
    const { pids, expectRecovery } = await startUntil('install', setup);
    const nameOf = (pid: number) => readFileSync(`/proc/${pid}/comm`, 'utf8');
    const named = [pids.supervisor, pids.start].filter((pid) => nameOf(pid) === nameOf(pids.start));
    for (const pid of named) process.kill(pid, 'SIGKILL');
    await expectRecovery();
  });

  // All steps run under one supervisor, so each signal is tried in one of them.
  describe('under the real npm', needsUnix('signals'), () => {
    test.each([
      ['SIGINT', 'group', 'install'],
      ['SIGHUP', 'group', 'install'],
      ['SIGKILL', 'group', 'build'],
      ['SIGTERM', 'start', 'install'],
      ['SIGKILL', 'start', 'install'],
      ['SIGKILL', 'program', 'driver'],
      ['SIGKILL', 'supervisor', 'build'],
    ])('after %s to the %s in the step “%s”', async (signal, target, step) => {
      const { pids, expectRecovery } = await startUntil(step, [
        'npm',
        'start',
        '--no-update-notifier',
        '--',
        '-H',
        '::1',
      ]);
      process.kill(pids[target], signal);
      await expectRecovery();
    });
  });
});
