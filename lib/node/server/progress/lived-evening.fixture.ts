// Does whatever the real plan asks of a learner in one evening, on a real database.
import { randomUUID } from 'node:crypto';
import { dayAt } from '#lib/day.ts';
import { lessonBySlug, passageOf } from '#lib/node/course/lessons.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { findAttempt } from '#lib/node/store/attempts.ts';
import { cardsIn, intro, type Step } from '#lib/plan/types.ts';
import { finish } from '#lib/practice/interview/interview.fixture.ts';
import { appendEvent } from '../cards/reviews.ts';
import { endStepAt } from '../plan/end-step.fixture.ts';
import { untaughtPoints } from '../plan/taught.ts';
import { loadTonight, startTonight } from '../plan/tonight.ts';
import { replaceInterview, startInterview } from '../practice/interviews.ts';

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
  const untaught = (await untaughtPoints(user)).get(questionId);
  const text = rubric.points.flatMap(({ id, reply }) => (untaught.includes(id) ? [] : reply)).join(' ');
  const hearing = hearAnswer(questionId, text);
  const id = await startInterview(user, { id: randomUUID(), questionId, text, seconds: 60, hearing }, time);
  const attempt = await findAttempt(user, questionId, id);
  const interview = finish(rubric, attempt.interview, isFlawed ? { [rubric.deciding[0]]: 'flawed' } : {});
  await replaceInterview(user, attempt, interview, time);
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
