import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sources } from '#lib/testing/sources.fixture.ts';
import { needs, programPath } from '../support/programs.ts';
import { changedSince } from './changes.ts';
import { updateFailures } from './failures.ts';
import { parseOptions } from './options.ts';
import { narrow, planChanged, planFailed, planUsual } from './plan.ts';
import { maxLightSeconds, untaggedReportOf } from './slow-tests.ts';

const all = { base: 'all', named: [] };
const light = { base: 'light', named: [] };
const result = (file, title, status, seconds = 0) => ({ file, title, status, seconds });
const fencing = 'lib/lock/model/resource.test.ts';

function plan(...words) {
  const options = parseOptions(words);
  return narrow(planUsual(options), options.steps, sources);
}

test('the quick run takes the light tests, the whole run all, and a named step runs alone', () => {
  expect(plan()).toMatchObject({ lint: all, types: all, conformance: { base: 'none' }, unit: light, e2e: light });
  expect(plan('--all')).toEqual({ lint: all, types: all, unit: all, conformance: all, e2e: all });
  expect(plan('conformance')).toEqual({ conformance: all });
});

test('only the first shard checks lint and types', () => {
  expect(plan('--all', '--shard=1/3')).toEqual(plan('--all'));
  expect(plan('--all', '--shard=2/3')).toEqual({ unit: all, conformance: all, e2e: all });
});

test('every file that the suite names exists', () => {
  const named = planChanged(['content/lessons/any.mdx']).unit.named.map(({ file }) => file);
  expect(named.filter((file) => !sources.includes(file))).toEqual([]);
});

test.each([
  ['units', /not a step/],
  ['--al', /Unknown option/],
  ['--failed --changed', /either/],
  ['--shard=1/3', /shard/],
  ['--all --shard=4/3', /shard/],
  ['--all --shard=0/3', /shard/],
])('%s is refused', (words, message) => expect(() => parseOptions(words.split(' '))).toThrow(message));

describe('--update-slow', () => {
  test('names each test over the limit, the slowest first', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(1_000)), (times) => {
        const [, ...lines] = untaggedReportOf(times.map((ms) => result('a', `${ms}`, 'passed', ms / 1000)));
        const slow = times.filter((ms) => ms / 1000 > maxLightSeconds).sort((one, other) => other - one);
        expect(lines.map((line) => Number(line.split('a: ')[1]))).toEqual(slow);
      }),
    );
  });

  test('names no test that has the tag, has failed, or is slow on one database only', () => {
    const results = [
      { ...result('a', 'tagged', 'passed', 9), tags: ['slow'] },
      result('a', 'hangs', 'failed', 60),
      ...[0.1, 9].map((seconds) => result('a', 'saves', 'passed', seconds)),
    ];
    expect(untaggedReportOf(results)).toEqual([expect.stringMatching(/^No unit test/)]);
  });
});

describe('--failed', () => {
  test('repeats a browser test until it has passed', () => {
    const failed = updateFailures([], 'e2e', all, [result('a', 'x', 'flaky'), result('a', 'y', 'passed')]);
    const { e2e } = planFailed(failed);
    expect(e2e).toEqual({ base: 'none', named: [{ file: 'a', title: 'x' }] });
    expect(updateFailures(failed, 'e2e', light, [result('a', 'x', 'skipped')])).toEqual(failed);
    expect(updateFailures(failed, 'unit', all, [result('b', 'x', 'passed')])).toEqual(failed);
    expect(updateFailures(failed, 'e2e', all, [result('a', 'y', 'passed')], true), 'another shard').toEqual(failed);
    expect(updateFailures(failed, 'e2e', e2e, [result('a', 'x', 'passed')])).toEqual([]);
  });

  test('repeats the file of a unit test, which a pass on SQLite alone does not settle', () => {
    const passed = [result('a', 'x', 'passed')];
    const failed = updateFailures([], 'unit', all, [...passed, result('a', 'x', 'failed')]);
    expect(planFailed(failed)).toEqual({ unit: { base: 'none', named: [{ file: 'a' }] } });
    expect(updateFailures(failed, 'unit', light, passed)).toEqual(failed);
    expect(updateFailures(failed, 'unit', planFailed(failed).unit, passed)).toEqual([]);
    expect(updateFailures(failed, 'unit', all, [...passed, result('a', 'x', 'skipped')]), 'no PostgreSQL').toEqual([]);
  });

  test.each([all, light, { base: 'none', named: [{ file: 'a' }] }])('repeats a step that died with %j', (selection) => {
    const failed = updateFailures([], 'unit', selection, [result('', 'unit', 'failed')]);
    expect(planFailed(failed)).toEqual({ unit: selection });
    expect(updateFailures(failed, 'unit', selection, [result('a', 'x', 'passed')])).toEqual([]);
  });
});

describe('--changed', () => {
  const planFor = (...changed) => narrow(planChanged(changed), [], sources);

  test('takes the tests that import a file, also through others, and the journeys', { tags: 'slow' }, () => {
    const { unit, e2e } = planFor('lib/lock/model/resource.ts');
    expect(unit.named).toEqual(expect.arrayContaining([{ file: fencing }, { file: 'content/failures.test.ts' }]));
    expect(unit.named).not.toContainEqual({ file: 'lib/node/install/step-lock.test.ts' });
    expect([unit.base, e2e.base]).toEqual(['none', 'light']);
  });

  test('needs no browser for a unit test, and takes all light tests for a data file', { tags: 'slow' }, () => {
    expect(planFor()).toEqual({});
    expect(Object.keys(planFor(fencing))).toEqual(['lint', 'types', 'unit']);
    expect(planFor('content/ideas.yaml').unit.base).toBe('light');
  });

  test('sees edited, moved and new files', needs('git'), () => {
    const cwd = mkdtempSync(path.join(os.tmpdir(), 'fencepost-changes-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const git = (words) => execFileSync(programPath('git'), words.split(' '), { cwd, stdio: 'ignore' });
    for (const name of ['same', 'edited', 'old']) writeFileSync(path.join(cwd, name), name);
    const commit = '-c user.name=Test -c user.email=test@example.org commit --no-gpg-sign -m First';
    for (const words of ['init', 'add .', commit, 'mv old moved']) git(words);
    for (const name of ['edited', 'new 錠']) writeFileSync(path.join(cwd, name), '');
    expect(changedSince('HEAD', cwd)).toEqual(['edited', 'moved', 'old', 'new 錠']);
  });
});
