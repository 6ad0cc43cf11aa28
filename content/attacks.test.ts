// The labels of the answers take the place of the grader here, so a failure is in the attack or in its hearing.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { attacked } from '#lib/practice/attack/attack.fixture.ts';
import { designIn } from '#lib/practice/attack/hear.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { targetOf } from './attacks.ts';

const read = (file: string): string => readFileSync(path.join(import.meta.dirname, file), 'utf8');
const idsIn = (folder: string): string[] =>
  readdirSync(path.join(import.meta.dirname, folder)).map((file) => path.parse(file).name);
const rubricOf = (question: string): Rubric => parse(read(`rubrics/${question}.yaml`));
const idsOf = (entries: readonly { id: string }[]): string[] => entries.map(({ id }) => id);

test.each(idsIn('questions'))('the strong answer of %s holds, and its weak answer breaks', (question) => {
  const [, strong = '', rest = ''] = read(`questions/${question}.mdx`).split(/^## .*$/m);
  const weak = rest.match(/^> .*/gm)?.join(' ') ?? '';
  const points = idsOf(rubricOf(question).points);
  expect(weak).not.toBe('');
  expect(attacked(question, designIn(targetOf(question), strong, { points, mistakes: [] })).kind).toBe('holds');
  expect(attacked(question, designIn(targetOf(question), weak, { points: [], mistakes: [] })).kind).toBe('broken');
});

describe.each(idsIn('rubrics'))('%s', (question) => {
  const { points, mistakes } = rubricOf(question);
  const answers = [...read(`answers/${question}.txt`).matchAll(/^[\w-]+ (\d+): (.*)/gm)].map(([, mark, line = '']) => {
    const labels = [...line.matchAll(/\[([^|]+)\|/g)].flatMap(([, ids = '']) => ids.split(','));
    const among = (entries: readonly { id: string }[]) => idsOf(entries).filter((id) => labels.includes(id));
    const heard = { points: among(points), mistakes: among(mistakes) };
    const isWrong = Number(mark) < 30 && among(mistakes.filter(({ central }) => central)).length > 0;
    return { isStrong: Number(mark) >= 75, isWrong, heard, text: line.replaceAll(/\[[^|]+\||\]/g, '') };
  });
  const share = (some: typeof answers, kind: string): number =>
    some.filter(({ text, heard }) => attacked(question, designIn(targetOf(question), text, heard)).kind === kind)
      .length / some.length;

  test('names only ids of its rubric', () => {
    const { means, cancels } = targetOf(question);
    expect(idsOf([...points, ...mistakes])).toEqual(expect.arrayContaining(Object.keys(means)));
    expect(idsOf(mistakes)).toEqual(expect.arrayContaining(Object.keys(cancels)));
  });

  test('nearly all strong answers hold, and most central errors break', () => {
    expect(
      share(
        answers.filter(({ isStrong }) => isStrong),
        'holds',
      ),
    ).toBeGreaterThan(0.9);
    // Some errors are about load or expiry, which the engine does not model.
    expect(
      share(
        answers.filter(({ isWrong }) => isWrong),
        'broken',
      ),
    ).toBeGreaterThan(0.7);
  });
});
