// Attempts of the former formats keep their verdicts, and their waiting moves are saved.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { scoreOf } from '../verdict/score.ts';
import { verdictOf } from '../verdict/verdict.ts';
import {
  asFormer,
  begin,
  canAnswer,
  checked,
  finish,
  next,
  play,
  playFormer,
  rubric,
  say,
  tryMove,
} from './interview.fixture.ts';
import { inCurrentFormat, withFormerFields } from './stored-format.ts';
import { transcriptOf } from './transcript.ts';

const all = rubric.points.slice(0, 5).map(({ id }) => id);
const probe = { point: all[0], question: 'How many?', given: 1, right: 1, why: 'One wins.' };
const probes = [probe, probe, probe];

function former(ids: string[], parts = {}, rest = {}) {
  const { answer, ...interview } = asFormer(begin(...ids), 1);
  return { ...interview, seed: 1, answer: { ...answer, ...parts }, ...rest };
}
const replay = (start, ...moves) => playFormer(start, moves);

test.each([
  ['Senior bar met on your own: 5 of 5 points', former(all, { probes })],
  ['Senior bar met on your own: 5 of 5 points, 1 extra', former([...all, 'lock-optional'], {}, { seed: undefined })],
  ['Senior bar not checked: 5 of 5 points', former(all)],
  ['Senior bar not met: 4 of 5 points, 1 mistake', former(all, { probes: probes.with(0, { ...probe, given: 2 }) })],
  ['Senior bar not met: 5 of 5 points, 1 suspected mistake', former([...all, 'lock-alone?'], { probes })],
  ['Senior bar not met: 5 of 5 points, broken by the attack', former(all, { probes }, { isBroken: true })],
  ['You made the points taught so far: 4 of 4 points, 1 new to you', former(all.slice(1), {}, { untaught: [all[0]] })],
])('a stored “%s” stays', (words, interview) => {
  const { heading, basis } = verdictOf(rubric, interview);
  expect(`${heading}: ${basis}`).toContain(`${words}. An earlier version`);
});

test('a waiting reply is saved under the question that the browser showed', () => {
  const saved = replay(former(all.slice(1), {}, { seed: undefined }), next, say(all[0]), { kind: 'finish' });
  expect(transcriptOf(rubric, saved)).toMatchObject([{ question: rubric.points[0].ask, reply: say(all[0]).text }]);
  expect(verdictOf(rubric, saved).heading).toBe('Senior bar met, with one prompt');
  expect(tryMove(saved, { kind: 'continue' })).toBeNull();
});

test('waiting probes are saved without a guess at their result, and the learner can finish the answer', () => {
  const way = { kind: 'way', id: all[0], way: rubric.points[0].ways[0].id };
  const saved = replay(former(all), way, ...Array(3).fill({ kind: 'probe', given: 1 }));
  expect(interviewSchema.parse(saved).answer).toMatchObject({ ways: { [way.id]: way.way }, probes: { length: 3 } });
  expect(verdictOf(rubric, saved).heading).toBe('Senior bar not checked');
  expect(verdictOf(rubric, finish(rubric, play(saved, { kind: 'continue' }))).heading).toMatch(/^Your five/);
});

test('a stored “Yes” keeps its verdict, but proves nothing', () => {
  const stored = checked(begin(...all));
  expect(verdictOf(rubric, stored).heading).toBe('All five points for a senior');
  expect([stored, former(all, { probes })].some((one) => canAnswer(rubric, one))).toBe(false);
});

test('attempts of the second format have the verdicts and scores that its release gave them', () => {
  const lines = readFileSync(new URL('former-verdicts.jsonl', import.meta.url), 'utf8')
    .trim()
    .split('\n');
  for (const { stored, verdict, score } of lines.map((line) => JSON.parse(line))) {
    const opened = interviewSchema.parse(inCurrentFormat(interviewSchema.parse(stored)));
    const given = verdictOf(rubric, opened);
    // Labels can be reworded.
    expect({ ...given, basis: given.basis.replace(/“.*?”/g, '“”') }).toMatchObject(verdict);
    expect(scoreOf(rubric, opened)).toEqual(score);
    expect(withFormerFields({ kind: 'saved', interview: opened }).interview).toMatchObject(stored);
  }
});

test('right picks after a former “No” are not enough', () => {
  const left = playFormer(asFormer(begin(...all), 2), [next, next, { kind: 'check', id: all[0], result: 'no' }]);
  expect(canAnswer(rubric, finish(rubric, play(left, { kind: 'continue' })))).toBe(false);
});
