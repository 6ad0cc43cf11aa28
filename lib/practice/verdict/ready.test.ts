// What the grader's hearing can and cannot lead to, in any question and with the real grader.
// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { turnOf } from '#lib/node/course/practice/grader.fixture.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { beginInterview } from '../interview/begin.ts';
import { canAnswer, finish, next, no, pick, tryMove, yes } from '../interview/interview.fixture.ts';
import { answerIdOf } from '../interview/own-words.ts';
import { pickResults } from '../interview/picks.ts';
import { levels } from '../rubric.ts';
import { textOfAnswer } from '../template/whole-answer.ts';
import { judgedAnswerOf } from './judged.ts';
import { isQuestion, tasksOf } from './needs.ts';
import { isNearlyReady, shortfallOf, standingAfter } from './ready.ts';
import { missedIn, scoreOf } from './score.ts';

/** Good answers, and mixtures of right and flawed sentences. */
async function turnsOn({ id, answers, points }) {
  const sentences = points.flatMap(({ reply, advice, ways }) => [reply, advice, ...ways.map(({ says }) => says)]);
  const mixtures = await fc.sample(fc.shuffledSubarray(sentences, { minLength: 2, maxLength: 7 }), {
    seed: 1,
    numRuns: 8,
  });
  const good = answers.map(textOfAnswer).map((text) => turnOf(id, text));
  return fc.oneof(fc.constantFrom(...good), fc.constantFrom(...mixtures.map((some) => turnOf(id, some.join(' ')))));
}

const allRightIn = ({ points }) => Object.fromEntries(points.map(({ id }) => [id, 'right']));
const spoken = (turns) => fc.tuple(fc.constantFrom('say', 'repair'), turns).map(([kind, turn]) => ({ kind, ...turn }));

test.each(allQuestions())('on $id, no moves without a Yes mend a point or lead towards “Ready”', async (question) => {
  const turns = await turnsOn(question);
  const ids = question.points.map(({ id }) => id);
  const anyId = fc.constantFrom(...ids);
  const anyMove = fc.oneof(
    spoken(turns),
    fc.constantFrom(next, { kind: 'paste' }),
    fc.tuple(anyId, fc.constantFrom(...pickResults)).map(([id, result]) => pick(id, result, question)),
    anyId.chain((id) =>
      fc.constantFrom(no(id), yes(id, ''), { kind: 'dismiss', finding: { of: 'flaw', gap: id, quote: '' } }),
    ),
  );
  function readingOf(interview) {
    const read = { result: 'right', quote: judgedAnswerOf(question, interview).text };
    return { answerId: answerIdOf(interview), model: null, points: Object.fromEntries(ids.map((id) => [id, read])) };
  }
  const play = (start, moves) =>
    moves.reduce(
      (now, move) => tryMove(now, move.kind === 'paste' ? { ...move, reading: readingOf(now) } : move, question) ?? now,
      start,
    );
  const moves = fc.array(anyMove, { maxLength: 4 });
  let lackingOnlyYes = 0;
  await fc.assert(
    fc.property(turns, fc.constantFrom(...levels), moves, moves, (turn, level, before, later) => {
      const done = finish(question, play(beginInterview(question, turn, level), before), allRightIn(question));
      for (const one of [done, play(done, later)]) {
        expect(judgedAnswerOf(question, one).points.filter(({ isMended }) => isMended)).toEqual([]);
        expect([isNearlyReady(question, one), shortfallOf(question, one) === null]).toEqual([false, false]);
        for (const state of ['ready', 'nearly'])
          expect(standingAfter(question, one, { state, level, isOfToday: true }).title).not.toMatch(
            /^(Nearly )?ready/i,
          );
        lackingOnlyYes += Number(canAnswer(question, one));
      }
    }),
    { seed: 1, numRuns: 60 },
  );
  expect(lackingOnlyYes).toBeGreaterThan(5);
});

test.each(allQuestions())(
  'on $id, whatever is heard, right picks leave only questions, and no miss',
  async (question) => {
    const turns = await turnsOn(question);
    const moves = fc.array(spoken(turns), { maxLength: 4 });
    await fc.assert(
      fc.property(turns, fc.constantFrom(...levels), moves, (turn, level, said) => {
        const talked = said.reduce((now, move) => tryMove(now, move, question), beginInterview(question, turn, level));
        const done = finish(question, talked, allRightIn(question));
        for (const one of [talked, done])
          expect(tasksOf(judgedAnswerOf(question, one)).filter(({ need }) => !isQuestion(need))).toEqual([]);
        expect([missedIn(question, done), scoreOf(question, done).mistakes]).toEqual([[], 0]);
      }),
      { seed: 1, numRuns: 30 },
    );
  },
);
