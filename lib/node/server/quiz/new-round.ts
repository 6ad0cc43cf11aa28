// Fills in what the address of a round leaves open, from what the learner has read, drilled and answered.
import 'server-only';
import { isEssentialId } from '#lib/cards/card.ts';
import type { Day } from '#lib/day.ts';
import { groupBy } from '#lib/lists.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { nextRoundOf, type QuizLearner } from '#lib/node/course/quiz/next-round.ts';
import { mixWithPairs } from '#lib/node/course/quiz/pairs.ts';
import { firstLessons, questionsOf } from '#lib/node/course/quiz/round.ts';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import { maxRoundSeed, type RoundAddress } from '#lib/quiz/address.ts';
import { upTo } from '#lib/quiz/mix.ts';
import { isPlacementPass } from '#lib/quiz/placement.ts';
import { readCourseStates, readLessons, readMistakes } from '../request/reads.ts';
import { cardsOfQuestion } from './question-card.ts';

type Learner = QuizLearner & { readonly read: readonly string[] };

async function loadLearner(userId: string | undefined, now: number, today: Day): Promise<Learner> {
  const time = { now, dayStart: today.start };
  if (!userId) return { ...time, read: [], studied: [], isNewcomer: true, answers: new Map(), open: new Set() };
  const [read, states, mistakes, stored] = await Promise.all([
    readLessons(userId),
    readCourseStates(userId),
    readMistakes(userId, today),
    listQuizAnswers(userId),
  ]);
  const answers = stored.filter((answer) => !isPlacementPass(answer));
  const byQuestion = groupBy(answers, ({ quizId }) => quizId);
  const isDrilled = ({ id }: { id: string }): boolean => Boolean(states.get(id)?.memory?.lastReview);
  return {
    ...time,
    read: allLessons().flatMap(({ slug }) => (read.has(slug) ? slug : [])),
    studied: allLessons().flatMap(({ slug, cards }) => (read.has(slug) || cards.some(isDrilled) ? slug : [])),
    isNewcomer:
      read.size === 0 &&
      !allLessons().some(({ cards }) => cards.some((card) => isDrilled(card) && !isEssentialId(card.id))),
    answers: byQuestion,
    open: new Set([...byQuestion.keys()].filter((id) => cardsOfQuestion(id).some((card) => mistakes.has(card)))),
  };
}

/** A new round names its seed and its questions, so it is the same for anybody, also after the course has changed. */
export async function newRound(
  userId: string | undefined,
  round: RoundAddress,
  now: number,
  today: Day,
  freshSeed: number = Math.floor(Math.random() * (maxRoundSeed + 1)),
): Promise<RoundAddress> {
  const seed = round.seed ?? freshSeed;
  if (round.only || round.ask) return { ...round, seed };
  const learner = await loadLearner(userId, now, today);
  if (round.seed === null && (round.kind ?? 'questions') === 'questions') {
    const ask = nextRoundOf({ ...round, seed }, learner);
    return { ...round, seed, kind: 'questions', ask: ask.length > 0 ? ask : undefined };
  }
  // A saved address with a seed and no lessons means the lessons that were read.
  const own = round.seed === null ? learner.studied : learner.read;
  // The first lessons have too few drills for a round.
  const forNewcomer = round.kind === 'drills' ? 'all' : firstLessons();
  const of = round.of ?? (own.length === allLessons().length ? 'all' : own.length > 0 ? own : forNewcomer);
  // Many lessons have no drill and no history.
  const hasNone = upTo(questionsOf(of, round.kind), round.depth).length === 0;
  const filled: RoundAddress = { ...round, seed, of: hasNone ? 'all' : of };
  if (round.seed !== null) return filled;
  const asked = mixWithPairs(upTo(questionsOf(filled.of, round.kind), round.depth), { seed, count: round.count });
  return { ...filled, ask: asked.map(({ id }) => id) };
}
