// The guard sends a signal and counts the CPU time of a whole process, so it is tried in a process of its own.
// @module-tag slow
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { needsUnix } from '../../../../../e2e/support/programs.ts';
import { OutOfTime, toTheEnd } from './time-limit.ts';

test(
  'a step without progress is stopped, the next one runs, and Ctrl+C still ends the process',
  needsUnix('signals'),
  () => {
    const script = `import { inTime, OutOfTime } from '#lib/node/cli/lab/sandbox/time-limit.ts';
    import { writeSync } from 'node:fs';
    try { inTime(() => { for (;;); }, 1); } catch (error) { writeSync(1, String(error instanceof OutOfTime)); }
    writeSync(1, inTime(() => ' next'));
    inTime(() => { process.kill(process.pid, 'SIGINT'); for (;;); });`;
    const flags = ['--import', './lib/node/install/typescript.mjs', '--input-type=module', '--eval', script];
    expect(spawnSync(process.execPath, flags, { encoding: 'utf8' })).toMatchObject({
      stdout: 'true next',
      signal: 'SIGINT',
    });
  },
);

test('when the time runs out, a bug stays, and without one there is no verdict', () => {
  function* search(warnings) {
    yield { answers: [], round: 1, found: { findings: [], warnings } };
    throw new OutOfTime();
  }
  const bug = { cause: 'no-lock', line: 3, words: '' };
  const ignore = () => {};
  expect(toTheEnd(search([bug]), ignore, []).outcome.warnings).toContain(bug);
  expect(toTheEnd(search([]), ignore, [{ findings: [], warnings: [bug] }]).outcome.warnings).toContain(bug);
  expect(() => toTheEnd(search([]), ignore, [])).toThrow(OutOfTime);
});
