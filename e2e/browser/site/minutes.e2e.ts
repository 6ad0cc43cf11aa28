// The minutes that a plan of fourteen evenings promises for its steps, against what their screens show.
import { expect, type Page } from '@playwright/test';
import { mainLessons } from '#content/path.ts';
import { live } from '#lib/node/course/learner.fixture.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { offeredWays } from '#lib/practice/template/options.ts';
import { byEnter } from '../../support/input-methods.ts';
import { skimToEnd } from '../../support/lesson-page.ts';
import { doStep, rightChoices } from '../../support/site/evening-steps.ts';
import { markRead } from '../../support/site/given-work.ts';
import { takeMinutes, watchScreensOf } from '../../support/site/screen-time.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 664 } });
test.beforeEach(({ page }) => watchScreensOf(page));

const plannedSteps = () =>
  live({ days: 14, minutes: 25, level: 'senior' })
    .evenings.slice(0, 12)
    .flatMap(({ plan }) => plan.tonight);

async function open(page: Page, step): Promise<void> {
  await beginEveningWith(page, { title: 'A step', name: 'A step', ...step });
  await page.goto(step.href);
  await expect(page.getByRole('region', { name: 'Tonight' })).toContainText(/\d+ min left/);
}

test('each chapter takes the minutes that its evening promises', async ({ page }) => {
  test.slow();
  const readings = plannedSteps().filter(({ kind }) => kind === 'lesson');
  expect(readings).toHaveLength(12);
  for (const { kind, slug, passages, minutes } of readings) {
    await open(page, { kind, id: slug, href: `/lessons/${slug}`, passages });
    await skimToEnd(page, rightChoices());
    const taken = await takeMinutes(page);
    expect.soft(taken, slug).toBeLessThan(minutes + 1);
    expect.soft(taken, slug).toBeGreaterThan(minutes - 2);
  }
});

test('the first answer with the most text fits its minutes', async ({ page }) => {
  const lengthOf = ({ question }): number =>
    rubricOf(question)
      .points.flatMap((point) => [point.detail, ...offeredWays(point).map(({ says }) => says)])
      .join().length;
  const [{ kind, question, minutes }] = plannedSteps()
    .filter((step) => step.kind === 'answer' && !step.isRehearsal && !step.weakness)
    .sort((one, other) => lengthOf(other) - lengthOf(one));
  const href = `/practice/${question}`;
  await markRead(page, mainLessons);
  await open(page, { kind, id: question, href });
  await doStep(page, byEnter, href);
  expect(await takeMinutes(page), question).toBeLessThan(minutes + 1);
});
