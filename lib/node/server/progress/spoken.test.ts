// When a question is ready, for Progress and for the plan, on a real database.
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { findAttempt, listAttempts } from '#lib/node/store/attempts.ts';
import { weaknessOf } from '#lib/plan/question-choice.ts';
import { beginInterview } from '#lib/practice/interview/begin.ts';
import { beforeYes, finish, no, tasksIn, tryMove, yes } from '#lib/practice/interview/interview.fixture.ts';
import { turnOf } from '#lib/practice/interview/interview.ts';
import { nothingHeard } from '#lib/practice/interview/moves.ts';
import { judgedAnswerOf } from '#lib/practice/verdict/judged.ts';
import { shortfallOf, standingAfter } from '#lib/practice/verdict/ready.ts';
import { standingOf } from '#lib/progress/answer-state.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { loadPlan, loadProgress } from '../plan/plan.ts';
import { loadOutlook } from '../plan/standing.ts';
import { fullAnswer, storeAnswer, storeInterview } from '../practice/answers.fixture.ts';
import { replaceInterview } from '../practice/interviews.ts';
import { interviews, learnerAfter, rightPicks, timeOn } from './history.fixture.ts';
import { loadAnswers } from './spoken.ts';

const start = timeOn(0);
const now = timeOn(5);
const today = dayAt(now, 'UTC');

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const answersInPlan = async (user: string) =>
  (await loadProgress(user, now, today)).questions.flatMap(({ said }) => said ?? []);

test.each([
  ['template | template', 'template'],
  ['unchecked', 'unfinished'],
  ['good', 'once'],
  ['template | good', 'once'],
  ['unchecked | good', 'once'],
  ['good | template', 'once'],
  ['good | unchecked', 'once'],
  ['good good', 'again'],
  ['good | repaired', 'again'],
  ['good | template good', 'again'],
  ['good | unchecked good', 'again'],
  ['good | read good', 'again'],
  ['good | lesson-first good', 'again'],
  ['good | sheet-first good', 'again'],
  ['good | good | weak', 'again'],
  ['good | good | weak good', 'again'],
  ['good | good', 'ready'],
  ['weak | good', 'again'],
  ['weak | good | good', 'ready'],
  ['good | weak | good', 'ready'],
  ['weak good | good', 'ready'],
  ['repaired | good', 'again'],
  ['mended | good', 'ready'],
  ['good | mended', 'again'],
  ['unconfirmed | good', 'again'],
  ['good | unconfirmed', 'again'],
  ['good | denied', 'again'],
  ['good | taken-back', 'again'],
  ['weak | before-yes', 'ready'],
  ['weak | before-yes | good', 'ready'],
  ['weak | before-yes | unconfirmed', 'again'],
  ['good | answer-first good read', 'ready'],
  ['good | good lesson-first good', 'ready'],
  ['good | good | template unchecked left-right', 'ready'],
  ['good | good | left-flawed', 'again'],
  ['good | good | left-missing unchecked', 'again'],
  ['unheard | unheard', 'again'],
  ['good | marked', 'ready'],
  ['aloud', 'once'],
  ['aloud | aloud | aloud', 'again'],
  ['aloud | good', 'again'],
  ['good | good | aloud', 'ready'],
  ['said-yes | said-yes', 'again'],
  ['said-yes | good', 'again'],
  ['said-yes-read | good', 'ready'],
  ['said-yes | said-yes-read', 'ready'],
  ['said-yes | said-yes-read | said-yes', 'again'],
  ['said-yes | said-yes-read | weak', 'again'],
  ['good | other-confirmed', 'ready'],
])('after “%s” the state is %s', async (history, state) => {
  expect(await loadAnswers(await learnerAfter(site, history), 'senior', today)).toMatchObject([{ state }]);
});

test('the learner’s own day decides what is later', async () => {
  const user = await learnerAfter(site, 'good good');
  expect(await loadAnswers(user, 'senior', dayAt(start, 'Asia/Bangkok'))).toMatchObject([{ state: 'ready' }]);
});

/** Whether the verdict on the last attempt says “Ready”. */
async function verdictSaysReady(user: string, level = 'senior'): Promise<boolean> {
  const [attempt] = await listAttempts(user);
  const question = questionById(attempt.questionId);
  const outlook = await loadOutlook(user, question, attempt, level, today);
  return standingAfter(question, attempt.interview, outlook).title === 'Ready';
}

test('the outlook from before the picks lets the verdict say “Ready” at the last Yes', async () => {
  const titleAfter = async (history: string): Promise<string> => {
    const user = await learnerAfter(site, history);
    const [attempt] = await listAttempts(user);
    const booking = questionById('booking');
    return standingAfter(booking, interviews.good, await loadOutlook(user, booking, attempt, 'senior', today)).title;
  };
  expect(await titleAfter('good | unchecked')).toBe('Ready');
  for (const history of ['unchecked', 'weak | unchecked', 'good unchecked', 'good | read unchecked'])
    expect(await titleAfter(history), history).toBe('Nearly ready');
});

/** Stores good answers as the release before the Yes did. */
async function earlierLearner(questionId: string, times: readonly number[]): Promise<string> {
  const user = await site.newUser();
  const question = questionById(questionId);
  const text = fullAnswer(questionId);
  const begun = beginInterview(question, turnOf(text, hearAnswer(questionId, text)), 'senior');
  for (const time of times) await storeInterview(user, questionId, time, beforeYes(finish(question, begun)));
  return user;
}

const answerOf = async (user: string) => (await loadAnswers(user, 'senior', today))[0];

test.each([
  ['on two days', [timeOn(0), timeOn(1)]],
  ['twice on the later day', [timeOn(0), timeOn(1), timeOn(1, 1)]],
])(
  'the Redlock question, answered %s before the Yes, asks for one and is ready again',
  { tags: 'slow' },
  async (_, times) => {
    const question = questionById('which-lock');
    const user = await earlierLearner(question.id, times);
    const [attempt] = await listAttempts(user);
    expect(await answerOf(user)).toMatchObject({
      state: 'again',
      last: { need: 'unconfirmed', opinionHref: `/practice/which-lock/${attempt.id}` },
    });
    expect(tasksIn(attempt.interview, question)).toEqual(['confirm not-redlock']);
    const { text } = judgedAnswerOf(question, attempt.interview).points.find(({ id }) => id === 'not-redlock');
    await replaceInterview(user, attempt, tryMove(attempt.interview, yes('not-redlock', text), question), now);
    expect(tasksIn((await findAttempt(user, question.id, attempt.id)).interview, question)).toEqual([]);
    expect([(await answerOf(user)).state, await verdictSaysReady(user)]).toEqual(['ready', true]);
  },
);

test.each([
  ['on its own day', timeOn(0, 1), 'ready'],
  ['only on the later day', timeOn(1) - 1, 'again'],
])('a flawed answer that is mended %s, and then a good one: %s', async (_, at, state) => {
  const user = await site.newUser();
  const { repairs, dismissals } = interviews.mended;
  const timed = {
    repairs: repairs.map((one) => ({ ...one, at })),
    dismissals: dismissals.map((one) => ({ ...one, at: at + 1 })),
  };
  await storeInterview(user, 'booking', timeOn(0), { ...interviews.mended, ...timed });
  await storeInterview(user, 'booking', timeOn(1), interviews.good);
  expect((await answerOf(user)).state).toBe(state);
});

test('the Redlock question takes its one Yes from an answer that was said again', { tags: 'slow' }, () => {
  const question = questionById('which-lock');
  const text = fullAnswer(question.id);
  const other = 'I would never use Redlock, since it has no token.';
  const begun = beginInterview(question, turnOf(text, hearAnswer(question.id, text)), 'senior');
  const again = tryMove(
    beforeYes(finish(question, begun)),
    { kind: 'repair', text: other, hearing: nothingHeard },
    question,
  );
  const confirmed = tryMove(again, yes('not-redlock', other), question);
  expect([again, confirmed].map((one) => shortfallOf(question, one))).toEqual(['unconfirmed', null]);
});

test('Progress leads to the Redlock answer that lacks its Yes, also after one said aloud', {
  tags: 'slow',
}, async () => {
  const question = questionById('which-lock');
  const user = await earlierLearner(question.id, [timeOn(0), timeOn(1)]);
  const [{ id }] = await listAttempts(user);
  const rightPicks = Object.fromEntries(question.points.map((point) => [point.id, 'right']));
  const aloud = beginInterview(question, turnOf('', nothingHeard), 'senior');
  await storeInterview(user, question.id, timeOn(2), beforeYes(finish(question, aloud, rightPicks)));
  expect((await answerOf(user)).last.opinionHref).toBe(`/practice/which-lock/${id}`);
});

test('any other question that was ready before the Yes stays so until its next answer', { tags: 'slow' }, async () => {
  const leader = questionById('leader');
  const user = await earlierLearner(leader.id, [timeOn(0), timeOn(1)]);
  const [{ interview }] = await listAttempts(user);
  expect([(await answerOf(user)).state, await verdictSaysReady(user), tasksIn(interview, leader)]).toEqual([
    'ready',
    true,
    [],
  ]);
  await storeInterview(user, leader.id, timeOn(2), finish(leader, beginInterview(leader, interview.answer, 'senior')));
  expect(await answerOf(user)).toMatchObject({ state: 'again', last: { need: 'unconfirmed' } });
  await storeAnswer(user, leader.id, timeOn(3));
  expect((await answerOf(user)).state).toBe('ready');
});

test.each([
  ['template', 'half', 'Template done'],
  ['unchecked', 'none', 'Not finished'],
  ['unconfirmed', 'none', 'Not finished'],
  ['flawed', 'fix', 'Needs a fix'],
  ['denied', 'fix', 'Something to add'],
  ['other', 'none', 'Not fully judged'],
  ['aloud', 'half', 'Said aloud'],
  ['good', 'half', 'Nearly ready'],
  ['good | good', 'right', 'Ready'],
  ['good | good | flawed', 'fix', 'Needs a fix'],
])('after “%s”, Practice and Progress show the mark “%s” with “%s”', async (history, mark, word) => {
  expect(standingOf(await answerOf(await learnerAfter(site, history)))).toMatchObject({ mark, word });
});

test('Progress quotes only a sentence that got the learner’s Yes', async () => {
  const saidAfter = async (history: string) => (await answerOf(await learnerAfter(site, history))).last.said;
  const said = await saidAfter('good | good');
  expect(said).toBeTruthy();
  expect(interviews.good.answer.text).toContain(said);
  expect(await saidAfter('unconfirmed')).toBeNull();
});

test('a higher level needs a new answer', async () => {
  expect(await loadAnswers(await learnerAfter(site, 'good | good'), 'staff', today)).toMatchObject([
    { state: 'again', last: { need: 'unasked' } },
  ]);
});

test.each([
  ['flawed', 'flaw', 'mistake'],
  ['left-flawed', 'flaw', 'mistake'],
  ['flaw-found', 'flaw', 'mistake'],
  ['repaired', 'left-out', null],
  ['mended', 'mended', null],
  ['denied', 'left-out', null],
  ['all-denied', 'left-out', 'few-points'],
  ['no-design', 'unconfirmed', null],
  ['unheard', 'unconfirmed', null],
  ['aloud', 'aloud', null],
  ['other', 'another-way', null],
  ['other-unsure', 'unread', null],
  ['said-yes', 'former', null],
])(
  'after “%s”, Progress explains “%s”, and the plan sees the weakness %s',
  { tags: 'slow' },
  async (event, shortfall, weakness) => {
    const user = await learnerAfter(site, `good | ${event}`);
    expect(await loadAnswers(user, 'senior', today)).toMatchObject([{ last: { need: shortfall } }]);
    expect((await answersInPlan(user)).map(weaknessOf)).toEqual([weakness]);
  },
);

test('“Something else” leads to a second opinion on that answer, and the plan does not keep asking', async () => {
  const user = await learnerAfter(site, 'read other | other');
  const [{ id }] = await listAttempts(user);
  expect(await loadAnswers(user, 'senior', today)).toMatchObject([
    { last: { opinionHref: `/practice/booking/${id}` } },
  ]);
  expect((await loadPlan(user, now, today)).plan.tonight.map(({ question }) => question)).not.toContain('booking');
});

const enough = ['good', 'marked', 'other-confirmed'];
const enoughBeforeYes = ['before-yes', 'said-yes-read'];

/** The rule once more, on the names of the events and from the first day on. */
function isReadyAfter(days: readonly string[][]): boolean {
  let isReady = false;
  let wasAnswered = false;
  let hasEarlierDay = false;
  for (const [at, event] of days.flatMap((events) => [...events.entries()])) {
    if (['template', 'unchecked', 'left-right'].includes(event)) continue;
    if (enough.includes(event)) isReady ||= hasEarlierDay && at === 0;
    else if (enoughBeforeYes.includes(event)) isReady ||= wasAnswered && at === 0;
    else if (event !== 'aloud') isReady = false;
    wasAnswered ||= !event.startsWith('left-');
    hasEarlierDay ||= [...enough, ...enoughBeforeYes, 'mended'].includes(event);
  }
  return isReady;
}

test('the plan, Progress and the verdict agree on any history', { tags: 'slow' }, async () => {
  const event = fc.oneof(fc.constant('good'), fc.constantFrom('template', ...Object.keys(interviews)));
  const day = fc.array(event, { minLength: 1, maxLength: 3 });
  const histories = await fc.sample(fc.array(day, { minLength: 2, maxLength: 4 }), { seed: 75, numRuns: 120 });
  expect(histories.filter(isReadyAfter).length).toBeGreaterThan(15);
  for (const days of histories) {
    const history = days.map((events) => events.join(' ')).join(' | ');
    const user = await learnerAfter(site, history);
    const { state } = await answerOf(user);
    const isReady = (await answersInPlan(user)).some((said) => said.isReady);
    expect([state === 'ready', isReady], history).toEqual([isReadyAfter(days), isReadyAfter(days)]);
    // The others show no standing: they are unfinished, were only said aloud, or are no interview.
    const last = interviews[days.at(-1).at(-1)];
    if (last?.stage === 'end' && !last.formerFormat && last !== interviews.aloud) {
      expect(await verdictSaysReady(user), history).toBe(isReady);
      expect(await verdictSaysReady(user, 'staff'), history).toBe(false);
    }
  }
});

test.each([
  ['waits for its Yes', () => [], null],
  ['is weak after a No to each point', ({ points }) => points.map(({ id }) => no(id)), 'few-points'],
])(
  'an answer without a design is never ready by right picks, and %s',
  { tags: 'slow' },
  async (_, movesOn, weakness) => {
    const text = 'honestly not sure, i would ask the team and look at the logs first then decide';
    const user = await site.newUser();
    for (const question of allQuestions()) {
      const begun = beginInterview(question, turnOf(text, hearAnswer(question.id, text)), 'senior');
      const picked = finish(question, begun, rightPicks(question));
      const done = movesOn(question).reduce((before, move) => tryMove(before, move, question), picked);
      for (const day of [0, 1, 2]) await storeInterview(user, question.id, timeOn(day), done);
    }
    expect((await loadAnswers(user, 'senior', today)).map(({ state }) => state)).toEqual(
      allQuestions().map(() => 'again'),
    );
    expect((await answersInPlan(user)).map((said) => [said.isReady, weaknessOf(said)])).toEqual(
      allQuestions().map(() => [false, weakness]),
    );
  },
);

test.each([
  ['good good template', 0],
  ['weak | good | weak | good | good', 2],
])('after “%s”, planning loads %i of the interviews', async (history, count) => {
  const user = await learnerAfter(site, history);
  const parse = vi.spyOn(JSON, 'parse');
  await answersInPlan(user);
  const loaded = parse.mock.calls.filter(([text]) => text.includes('"hearing"'));
  parse.mockRestore();
  expect(loaded).toHaveLength(count);
});
