// Two learners have copies of one attempt, and each has gone on with theirs.
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { listAttempts } from '#lib/node/store/attempts.ts';
import { begin, finish, pick, play, repair, rubric } from '#lib/practice/interview/interview.fixture.ts';
import { advance } from '#lib/practice/interview/moves.ts';
import { mergeGuest } from '../../account/merge-guest.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { storeInterview } from '../../practice/answers.fixture.ts';
import { storeMove } from '../../practice/moves.ts';
import { viewerOrGuest } from '../../session/viewer.ts';
import { attemptRule } from './attempt.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const questionId = 'booking';
const done = finish(rubric, begin(...rubric.points.map(({ id }) => id)));
const elsewhere = play(
  advance(rubric, done, repair('phone'), { id: 'phone', at: 50 }),
  pick('expiring-hold', 'flawed'),
);

async function guestWith(interview): Promise<string> {
  site.cookies.clear();
  const { id } = await viewerOrGuest();
  await storeInterview(id, questionId, 1000, interview);
  return id;
}

test('a merged guest’s copy adds its moves and lowers the score, and their waiting move still finds it', async () => {
  const laptop = await guestWith(play(done, repair('laptop')));
  const phone = await guestWith(elsewhere);
  const [{ id: attemptId }] = await listAttempts(phone);
  await mergeGuest(phone, laptop);
  const repairs = [{ text: 'On laptop.' }, { text: 'On phone.' }];
  expect(await listAttempts(laptop)).toMatchObject([{ mistakes: 1, interview: { repairs } }]);
  const sent = { questionId, attemptId, id: 'waiting', move: pick('payment-order', 'flawed') };
  await storeMove(laptop, sent, { now: 2000, waited: true });
  expect(await listAttempts(laptop)).toMatchObject([{ mistakes: 2 }]);
});

const rowOf = (interview, blanks = {}) => ({
  questionId,
  blanks: JSON.stringify(blanks),
  interview: interview && JSON.stringify(interview),
});

test('both recalled texts stay, and a second merge changes nothing', () => {
  const incoming = rowOf(null, { recalled: 'A lease' });
  const merged = attemptRule.merged(rowOf(null, { recalled: 'A lease and a token' }), incoming, {});
  expect(JSON.parse(merged.blanks).recalled).toMatch(/^A lease and a token\n+A lease$/);
  expect(attemptRule.merged(merged, incoming, {})).toEqual(merged);
});

test('a repair past the limit is reported with its words', () => {
  const omit = vi.fn();
  attemptRule.merged(rowOf(play(done, ...Array(10).fill(repair()))), rowOf(elsewhere), { omit });
  expect(omit.mock.calls).toEqual([[expect.any(String), 'On phone.', ['On phone.']]]);
});
