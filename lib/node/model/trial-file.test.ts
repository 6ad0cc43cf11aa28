import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { newTrial, trialAnswers } from './trial.ts';
import { trialFileOf } from './trial-file.ts';

const folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-trial-'));
afterAll(() => rmSync(folder, { recursive: true }));
const [first, second] = trialAnswers();
const fileOf = (id: string, answer = first) => trialFileOf(folder, { id }, [answer]);

test('results count only for their model and requests, and a failure outlasts new requests', () => {
  const trial = { ...newTrial(true), found: 3, missed: 1 };
  fileOf('one').write(trial);
  expect(fileOf('one').read()).toEqual(trial);
  expect(fileOf('two').read()).toEqual(newTrial(false));
  expect(fileOf('one', second).read()).toEqual(newTrial(true));
});

test('a damaged file starts a whole check', () => {
  writeFileSync(fileOf('damaged').name, '{"found":');
  expect(fileOf('damaged').read()).toEqual(newTrial(true));
});
