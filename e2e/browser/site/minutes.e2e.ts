// The minutes that a plan of fourteen evenings promises for its steps, against what their screens show.

import { expect, type Page } from '@playwright/test';
import { mainLessons } from '#content/path.ts';
import { wordsIn } from '#lib/node/course/mdx/minutes.ts';
import { pathChapters, pathQuestions } from '#lib/node/course/path.ts';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { readingSteps } from '#lib/plan/planner/chapters.ts';
import { firstAnswerOf, minutesToRehearse, rehearsalOf } from '#lib/plan/question-choice.ts';
import { wayListsOf } from '#lib/practice/interview/picks.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { byEnter } from '../../support/input-methods.ts';
import { skimToEnd } from '../../support/lesson-page.ts';
import { hydrated } from '../../support/scripts.ts';
import { replyToAll } from '../../support/site/answer-verdict.ts';
import { currentStep, finishConversation } from '../../support/site/conversation.ts';
import { button, doStep, rightChoices } from '../../support/site/evening-steps.ts';
import { markRead } from '../../support/site/given-work.ts';
import { takeMinutes, takeShown, watchScreensOf } from '../../support/site/screen-time.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 664 } });
test.beforeEach(({ page }) => watchScreensOf(page));

async function open(page: Page, step): Promise<void> {
  await beginEveningWith(page, { title: 'A step', name: 'A step', ...step });
  await page.goto(step.href);
  await expect(page.getByRole('region', { name: 'Tonight' })).toContainText(/\d+ min left/);
}

test('each chapter takes the minutes that its evening promises', async ({ page }) => {
  test.slow();
  const readings = pathChapters().flatMap(readingSteps);
  expect(readings).toHaveLength(12);
  for (const { kind, slug, passages, minutes } of readings) {
    await open(page, { kind, id: slug, href: `/lessons/${slug}`, passages });
    await skimToEnd(page, rightChoices());
    const taken = await takeMinutes(page);
    expect.soft(taken, slug).toBeLessThan(minutes + 1);
    expect.soft(taken, slug).toBeGreaterThan(minutes - 2);
  }
});

const wordsOf = (question: string): number => {
  const { points, deciding, whyNot } = rubricOf(question);
  const asked = points.filter(({ level }) => level !== 'staff');
  const texts = asked.flatMap((one) => {
    const { ways } = wayListsOf(one).find((list) => list.ways.includes(one.ways[0]))!;
    return [one.ask, one.label, ...Object.keys(one.groups ?? {}), ...ways.map(({ says }) => says)];
  });
  const confirmed = points.filter(({ id }) => deciding.includes(id)).flatMap(({ label, advice }) => [label, advice]);
  return wordsIn([...texts, ...confirmed, whyNot.ask, whyNot.reply].join(' '));
};

test('the first answer with the most text fits its minutes, and so does its return', async ({ page }) => {
  const [{ kind, question, minutes }] = pathQuestions()
    .filter(({ id }) => pathChapters().some((chapter) => chapter.question === id))
    .map(firstAnswerOf)
    .sort((one, other) => wordsOf(other.question) - wordsOf(one.question));
  const href = `/practice/${question}`;
  await markRead(page, mainLessons);
  await open(page, { kind, id: question, href });
  await doStep(page, byEnter, href);
  expect(await takeMinutes(page), question).toBeLessThan(minutes + 1);
  await page.goto(href);
  await doStep(page, byEnter, href);
  expect(await takeMinutes(page), question).toBeLessThan(minutesToRehearse + 1);
});

async function giveModelAnswer(page: Page, id: string): Promise<void> {
  await page.goto(`/practice/${id}`);
  await hydrated(page.getByRole('textbox'));
  await page.getByRole('textbox').fill(textOfAnswer(questionById(id).answers[0]));
  await button(page, /^Done/).click();
  await expect(currentStep(page)).toBeVisible();
}

async function answerWell(page: Page, id: string): Promise<void> {
  await giveModelAnswer(page, id);
  await finishConversation(page);
  await replyToAll(page, 'yes');
}

test('a return to a question with many deciding points fits its minutes', async ({ page }) => {
  test.slow();
  const long = pathQuestions().filter(({ isLong }) => isLong);
  expect(long).not.toEqual([]);
  await markRead(page, mainLessons);
  for (const question of long) {
    await answerWell(page, question.id);
    await takeShown(page);
    await answerWell(page, question.id);
    const { minutes } = rehearsalOf({ ...question, said: { share: 1, hasMistake: false } });
    expect.soft(await takeMinutes(page), question.id).toBeLessThan(minutes + 1);
  }
});

test('with right picks, a learner reads at most 700 words after the answer with the most text', async ({ page }) => {
  const [{ id }] = allQuestions().toSorted((one, other) => wordsOf(other.id) - wordsOf(one.id));
  await giveModelAnswer(page, id);
  await takeShown(page);
  await finishConversation(page);
  await replyToAll(page, 'yes');
  expect(wordsIn((await takeShown(page)).texts.join(' ')), id).toBeLessThanOrEqual(700);
});
