// Does whatever the real plan asks of a learner in one evening, on a real database.
import { randomUUID } from 'node:crypto';
import { questionCardId } from '#lib/cards/miss.ts';
import { dayAt } from '#lib/day.ts';
import { lessonBySlug, passageOf } from '#lib/node/course/lessons.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { transact } from '#lib/node/store/database.ts';
import { cardsIn, intro, type Step } from '#lib/plan/types.ts';
import { beginInterview } from '#lib/practice/interview/begin.ts';
import { finish } from '#lib/practice/interview/interview.fixture.ts';
import { turnOf } from '#lib/practice/interview/interview.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { endStepAt } from '../plan/end-step.fixture.ts';
import { loadTonight, startTonight } from '../plan/tonight.ts';
import { fullAnswer, storeInterview } from '../practice/answers.fixture.ts';

export type Habits = {
  /** In the answers to these questions, the learner picks a flawed way for the first deciding point. */
  readonly flawed?: readonly string[];
  readonly missedCards?: readonly string[];
};

function cardsAskedIn(step: Step): readonly string[] {
  if (step.kind !== 'lesson') return cardsIn([step]);
  const lesson = lessonBySlug(step.slug);
  return lesson.cards.flatMap(({ id, core, heading }) =>
    core && step.passages.includes(passageOf(lesson, heading ?? intro)?.anchor) ? id : [],
  );
}

async function answer(user: string, questionId: string, time: number, isFlawed: boolean): Promise<void> {
  const rubric = rubricOf(questionId);
  const text = fullAnswer(questionId);
  const begun = beginInterview(rubric, turnOf(text, hearAnswer(questionId, text)), 'senior');
  const interview = finish(rubric, begun, isFlawed ? { [rubric.deciding[0]]: 'flawed' } : {});
  await storeInterview(user, questionId, time, interview);
  const card = questionCardId({ kind: 'point', of: questionId, id: rubric.deciding[0] });
  if (isFlawed) await transact(user, (tx) => bringMissedCards(tx, [card], randomUUID(), time));
}

/** Steps of other kinds are only ended. */
export async function liveEvening(
  user: string,
  now: number,
  { flawed = [], missedCards = [] }: Habits = {},
  zone = 'UTC',
): Promise<void> {
  const day = dayAt(now, zone);
  await startTonight(user, now, day);
  for (const [at, step] of (await loadTonight(user, now, day)).steps.entries()) {
    const time = now + (at + 1) * 60_000;
    for (const cardId of cardsAskedIn(step)) {
      const grade = missedCards.includes(cardId) ? 1 : 3;
      await appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade }, time);
    }
    if (step.kind === 'answer') await answer(user, step.question, time, flawed.includes(step.question));
    await endStepAt(user, day, at, 'done', time);
  }
}
