// @module-tag slow
// The quiz questions that the evenings of a whole plan show, on a real database.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Depth, depths } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { attributes } from '#lib/node/course/mdx/mdx.ts';
import { screensOf } from '#lib/node/course/mdx/screens.ts';
import { questionById } from '#lib/node/course/quiz/bank.ts';
import { hasCodeOrClaim } from '#lib/node/course/quiz/preferred.ts';
import { unclearQuestions } from '#lib/node/course/quiz/unclear.fixture.ts';
import type { StepWithEarlier } from '#lib/quiz/earlier-question.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { liveEvening } from '../progress/lived-evening.fixture.ts';
import { storeAnswer } from '../quiz/save-answer.ts';
import { storeSettings } from './plan.ts';
import { loadTonight, startTonight } from './tonight.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const timeOn = (day: number): number => Date.UTC(2026, 11, 1 + day, 20);

/** The questions on the screens of a step. */
function shownIn({ kind, id, passages = [], earlier }: StepWithEarlier): readonly Quiz[] {
  if (kind !== 'lesson') return [];
  return screensOf(lessonBySlug(id).tree)
    .flatMap(({ passage, nodes }) => (passages.includes(passage) ? nodes : []))
    .flatMap((node) => (node.name === 'Quiz' ? questionById(attributes(node).id).quiz : []))
    .map((quiz) => (earlier?.replaces === quiz.id ? earlier.quiz : quiz));
}

function rightAnswerTo({ kind, answer, options }: Quiz) {
  return kind === 'number' ? answer : [...options.keys()].filter((at) => kind === 'order' || options[at].correct);
}

async function shownInPlan(days: number, level: Depth): Promise<readonly Quiz[]> {
  const user = await site.newUser();
  const interview = addDays(dayAt(timeOn(0), 'UTC').date, days);
  await storeSettings(user, { interview, minutes: 25, level, zone: 'UTC', kept: [] }, timeOn(0));
  const shown: Quiz[] = [];
  for (let at = 0; at < days; at += 1) {
    const now = timeOn(at);
    const day = dayAt(now, 'UTC');
    await startTonight(user, now, day);
    const tonight = (await loadTonight(user, now, day)).evening.steps.flatMap(shownIn);
    for (const quiz of tonight)
      await storeAnswer(user, { id: randomUUID(), quizId: quiz.id, given: rightAnswerTo(quiz) }, now);
    await liveEvening(user, now);
    shown.push(...tonight);
  }
  return shown;
}

test.each(depths)(
  'in 14 evenings of 25 minutes at level %s, a third of the questions have code or a claim, and none is unclear, too hard or repeated',
  async (level) => {
    const shown = await shownInPlan(14, level);
    const ids = shown.map(({ id }) => id);
    expect(shown.length).toBeGreaterThanOrEqual(36);
    expect(shown.filter(hasCodeOrClaim).length / shown.length).toBeGreaterThanOrEqual(1 / 3);
    expect(shown.filter(({ code }) => code).length).toBeGreaterThanOrEqual(5);
    expect(ids.filter((id) => unclearQuestions.includes(id))).toEqual([]);
    expect(shown.filter(({ depth }) => isBeyond(depth, level))).toEqual([]);
    expect(ids).toEqual([...new Set(ids)]);
    // The page colours the code of its own questions, and the server that of an earlier one.
    expect(shown.filter(({ core, code }) => !core && code && !code.tokens)).toEqual([]);
  },
);
