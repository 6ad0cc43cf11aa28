// Attempts that the site judged alone keep their verdicts, and their waiting moves are saved.
import { expect, test } from 'vitest';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { advanceFormer } from './former-moves.ts';
import { begin, finish, next, play, rubric, say } from './interview.fixture.ts';
import { advance } from './moves.ts';
import { transcriptOf } from './transcript.ts';
import { verdictOf } from './verdict.ts';

const all = rubric.points.slice(0, 5).map(({ id }) => id);
const probe = { point: all[0], question: 'How many?', given: 1, right: 1, why: 'One wins.' };
const probes = [probe, probe, probe];

function former(ids: string[], parts = {}, rest = {}) {
  const { format: _, answer, ...interview } = begin(...ids);
  return { ...interview, stage: 'findings', seed: 1, followUps: [], answer: { ...answer, ...parts }, ...rest };
}
const replay = (start, ...moves) => moves.reduce((now, move) => advanceFormer(rubric, now, move), start);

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
  expect(transcriptOf(rubric, saved)).toEqual([{ question: rubric.points[0].ask, reply: say(all[0]).text }]);
  expect(verdictOf(rubric, saved).heading).toBe('Senior bar met, with one prompt');
  expect(advance(rubric, saved, { kind: 'resume' })).toBeNull();
});

test('waiting probes are saved without a guess at their result, and the learner can finish the answer', () => {
  const way = { kind: 'way', id: all[0], way: rubric.points[0].ways[0].id };
  const saved = replay(former(all), way, ...Array(3).fill({ kind: 'probe', given: 1 }));
  expect(interviewSchema.parse(saved).answer).toMatchObject({ ways: { [way.id]: way.way }, probes: { length: 3 } });
  expect(verdictOf(rubric, saved).heading).toBe('Senior bar not checked');
  expect(verdictOf(rubric, finish(rubric, play(saved, { kind: 'resume' }))).heading).toMatch(/^All five/);
});
