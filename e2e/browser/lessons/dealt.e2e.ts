// An evening shows only its part of a chapter, and the server ends it.
import { expect, type Page } from '@playwright/test';
import { mainLessons } from '#content/path.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { isDealt } from '#lib/node/course/mdx/minutes.ts';
import { questionById } from '#lib/node/course/quiz/bank.ts';
import { questionsOf } from '#lib/node/course/quiz/round.ts';
import { answerQuiz, optionsIn, pickHint } from '../../support/answers/question.ts';
import { lessonBar, partEnd, skimToEnd } from '../../support/lesson-page.ts';
import { allSent } from '../../support/outbox.ts';
import { markRead } from '../../support/site/given-work.ts';
import { openReviewOf, withDatabase } from '../../support/site/seeded-review.fixture.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, reducedMotion: 'reduce' });

const dealtIn = (slug: string): readonly string[] =>
  lessonBySlug(slug)!
    .passages.filter(isDealt)
    .map(({ anchor }) => anchor);

/** Begins an evening whose only step has these passages. The page reads only its step, whichever plan dealt it. */
async function beginReading(page: Page, slug: string, passages: readonly string[], read?: string): Promise<void> {
  const userId = await openReviewOf(page, []);
  if (read) await markRead(page, [read]);
  await page.goto('/plan');
  await page.getByRole('button', { name: /^Plan my evenings/ }).click();
  await page.getByRole('button', { name: /^Start/ }).click();
  await page.waitForURL((url) => url.pathname !== '/');
  await page.getByRole('link', { name: 'Leave' }).click();
  await expect(page).toHaveURL('/');
  const data = { steps: JSON.stringify([{ kind: 'lesson', slug, passages, minutes: 10 }]) };
  await expect
    .poll(() => withDatabase((db) => db.evening.updateMany({ where: { userId }, data })))
    .toEqual({ count: 1 });
  await page.reload();
  await page.getByRole('button', { name: /^(Start|Continue)/ }).click();
  await expect(lessonBar(page)).toContainText(/1 of \d+/);
}

/** Presses through to the evening's ending. Returns the anchors of the passages and the demo that showed, in order. */
async function walk(page: Page, slug: string): Promise<readonly string[]> {
  const anchors = [
    'demo',
    ...lessonBySlug(slug)!
      .passages.slice(1)
      .map(({ anchor }) => anchor),
  ];
  const watched = await page.evaluateHandle((ids) => {
    const shown = new Set<string>();
    const look = (): void => {
      for (const id of ids) if (document.getElementById(id)?.checkVisibility()) shown.add(id);
    };
    look();
    new MutationObserver(look).observe(document, { subtree: true, attributeFilter: ['data-shown'] });
    return shown;
  }, anchors);
  await skimToEnd(page);
  const seen = await watched.evaluate((shown) => [...shown]);
  await partEnd(page)
    .getByRole('button', { name: /^Finish the evening/ })
    .click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Done for tonight');
  return seen;
}

test('an evening walks The Redlock debate with its demo, and ends on what to say', async ({ page }) => {
  const slug = 'redlock-debate';
  const dealt = dealtIn(slug);
  await beginReading(page, slug, dealt);
  expect(await walk(page, slug)).toEqual(dealt.toSpliced(dealt.indexOf('try-to-break-it') + 1, 0, 'demo').slice(1));
  await expect(page.getByRole('main')).toContainText(lessonBySlug(slug)!.question);
  await expect(page.getByRole('main')).toContainText('Kleppmann');
});

test('an evening walks Use cases without the sections that are only on its page', async ({ page }) => {
  const dealt = dealtIn('use-cases');
  await beginReading(page, 'use-cases', dealt);
  const seen = await walk(page, 'use-cases');
  expect(seen).not.toContain('booking-the-seat-sold-twice');
  expect(seen).toEqual(dealt.toSpliced(2, 0, 'demo').slice(1));
});

test('a spare step shows one fold of a chapter under its section’s heading, and finishes', async ({ page }) => {
  const fold = 'one-ride-offer-per-driver';
  await beginReading(page, 'use-cases', [fold]);
  await expect(page.locator(`details:has(#${fold}) p`).first()).toBeInViewport();
  expect(await walk(page, 'use-cases')).toEqual(['going-deeper', fold]);
});

test('one of three closing questions is from a chapter that was read, also offline and after a reload', async ({
  page,
  context,
}) => {
  await beginReading(page, 'fencing', ['check-yourself'], 'redis');
  await expect(lessonBar(page)).toContainText('1 of 3');
  await context.setOffline(true);
  const question = page.locator('[data-question]', { hasText: 'From an earlier chapter: Redis locks and leases' });
  const { id, lesson, quiz } = questionById(await question.getAttribute('id'));
  expect(lesson).toBe('redis');
  while (await question.isHidden()) await page.getByRole('button', { name: 'Skip the question' }).click();
  await answerQuiz(page, id, false);
  await context.setOffline(false);
  await allSent(page);
  await page.reload();
  await expect(page.locator(`#${id}`).getByText('Wrong.', { exact: true })).toBeVisible();
  const { steps } = await (await page.request.get('/api/tonight')).json();
  expect(steps[0].earlier.quiz.id).toBe(id);
  await question.getByRole('link', { name: 'Read that section' }).click();
  await expect(page).toHaveURL(`/lessons/redis#${quiz.section}`);
  await expect(page.locator(`#${quiz.section}`)).toBeInViewport();
  await page.goBack();
  await expect(question).toBeVisible();
});

test('the longest code of an evening fits between its two bars, with its question and every option', async ({
  page,
}) => {
  const linesOf = ({ quiz }): number => quiz.code?.text.split('\n').length ?? 0;
  const [{ id, lesson }] = questionsOf(mainLessons)
    .filter(({ quiz }) => quiz.core)
    .toSorted((one, two) => linesOf(two) - linesOf(one));
  await beginReading(page, lesson, ['check-yourself']);
  const question = page.locator(`#${id}`);
  while (await question.isHidden()) await page.getByRole('button', { name: 'Skip the question' }).click();
  await expect(question.locator('.question-title')).toBeInViewport({ ratio: 1 });
  await expect(question.locator('pre')).toBeInViewport({ ratio: 1 });
  const last = await optionsIn(question).last().boundingBox();
  const button = await lessonBar(page).getByRole('button', { name: pickHint }).boundingBox();
  expect(last.y + last.height).toBeLessThan(button.y);
});
