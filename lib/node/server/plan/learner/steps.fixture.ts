// What the simulated learner does in each step of an evening. They send what the step's page sends.
import { randomUUID } from 'node:crypto';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { cardsLeft, startSession } from '#lib/cards/review/session-state.ts';
import { askedIn, cardsAskedIn } from '#lib/node/course/asked-in.fixture.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { questionById } from '#lib/node/course/quiz/bank.ts';
import type { Step } from '#lib/plan/types.ts';
import type { StepWithEarlier } from '#lib/quiz/earlier-question.ts';
import { pose } from '#lib/quiz/prediction.ts';
import { isQuestionCard } from '#lib/quiz/question-card.ts';
import type { Quiz, QuizResponse } from '#lib/quiz/quiz.ts';
import type { Sureness } from '#lib/quiz/sureness.ts';
import { loadStudy } from '../../cards/review/review-data.ts';
import { answerQuestion, fillTemplate, takeMock } from './answers.fixture.ts';
import type { Learner } from './learner.fixture.ts';
import { get } from './requests.fixture.ts';

function responseTo({ kind, options, answer = 0, tolerance = 0 }: Quiz, isRight: boolean): QuizResponse {
  if (kind === 'number') return isRight ? answer : answer + tolerance + 1;
  const all = options.map((_, at) => at);
  if (kind === 'order') return isRight ? all : all.toReversed();
  const right = all.filter((at) => options[at]!.correct);
  return isRight ? right : [all.find((at) => !right.includes(at)) ?? 0];
}

/** Only a round asks how sure they are. */
export async function answerQuiz(learner: Learner, id: string, isRight: boolean, sureness?: Sureness): Promise<void> {
  const given = responseTo(questionById(id)!.quiz, isRight);
  await learner.send({ kind: 'answer', input: { id: randomUUID(), quizId: id, given, ...(sureness && { sureness }) } });
  if (!isRight) await learner.send({ kind: 'miss', input: { kind: 'quiz', id, isShared: true } });
}

async function predict(learner: Learner, demo: string, question: string): Promise<void> {
  const isRight = learner.isRight();
  const { options, right } = pose(scenarioById(demo)!, question);
  const given = options.find(({ id }) => (id === right) === isRight)!.id;
  await learner.send({ kind: 'prediction', input: { id: randomUUID(), demo, question, given, sureness: 0 } });
  if (!isRight) await learner.send({ kind: 'miss', input: { kind: 'prediction', id: question, of: demo } });
}

async function read(learner: Learner, { id: slug, passages = [], earlier }: StepWithEarlier): Promise<void> {
  for (const cardId of cardsAskedIn(slug, passages)) {
    const grade = learner.recall(cardById(cardId)!);
    await learner.send({ kind: 'grade', cardId, grade, seenVersion: 0, waited: true });
  }
  for (const asked of askedIn(slug, passages)) {
    if (asked.kind === 'prediction') await predict(learner, asked.of, asked.id);
    else await answerQuiz(learner, asked.id === earlier?.replaces ? earlier.quiz.id : asked.id, learner.isRight());
  }
}

/** Answers each card that the review deals, once, and returns their ids. */
async function review(learner: Learner): Promise<readonly string[]> {
  await learner.noteMistakes();
  const { now, today } = learner;
  const study = await get(now, () => loadStudy(learner.id, {}, today));
  const order = cardsLeft(startSession(study.cards, now, today, {}, null, study.planned), now);
  const cards = order.map(({ id }) => study.cards.find(({ card }) => card.id === id)!);
  for (const { card, version } of cards) {
    const grade = learner.recall(card);
    await learner.send({ kind: 'grade', cardId: card.id, grade, seenVersion: version });
    if (!isQuestionCard(card) || !card.asks.isInQuiz) continue;
    const { quiz } = card.asks;
    const given = responseTo(quiz, grade === 3);
    await learner.send({ kind: 'answer', input: { id: randomUUID(), quizId: quiz.id, given } });
  }
  return cards.map(({ card }) => card.id);
}

async function reviewCode(learner: Learner, exercise: string): Promise<void> {
  const { lines, options } = exerciseById(exercise)!.review!;
  const isRight = learner.isRight();
  const option = options.findIndex((one) => Boolean(one.isRight) === isRight);
  await learner.send({ kind: 'code-review', input: { exercise, line: lines[0] ?? null, option } });
}

/** Returns the step as it was lived. The wizard, a break, the sheet and a lost puzzle save only their end. */
export async function doStep(learner: Learner, step: Step, shown: StepWithEarlier): Promise<Step> {
  if (step.kind === 'cards') return { ...step, cards: await review(learner) };
  if (step.kind === 'lesson') await read(learner, shown);
  if (step.kind === 'answer') await answerQuestion(learner, step.question);
  if (step.kind === 'mock') await takeMock(learner);
  if (step.kind === 'template') await fillTemplate(learner, step.question);
  if (step.kind === 'exercise') await reviewCode(learner, step.exercise);
  if (step.kind === 'quiz') for (const id of step.questions) await answerQuiz(learner, id, learner.isRight(), 2);
  return step;
}
