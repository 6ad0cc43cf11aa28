// Home without a plan, on a short phone: what a newcomer and a returning visitor get on the first screen.
import { expect, type Locator, type Page } from '@playwright/test';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { gradeCard } from '../../support/answers/card.ts';
import { answerQuiz } from '../../support/answers/question.ts';
import { chapterRows } from '../../support/chapter-list.ts';
import { allSent } from '../../support/outbox.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import { markRead } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 664 } });

const [, secondChapter] = pathLessons();

const link = (page: Page, name: string | RegExp): Locator => page.getByRole('main').getByRole('link', { name });
const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });
const title = (page: Page): Locator => page.getByRole('heading', { level: 1 });

async function expectAboveTabs(page: Page, parts: readonly Locator[]): Promise<void> {
  const tabs = (await page.getByRole('navigation', { name: 'Main' }).boundingBox())!;
  for (const part of parts) {
    const { y, height } = (await part.boundingBox())!;
    expect(y + height, String(part)).toBeLessThanOrEqual(tabs.y);
  }
}

async function readFirstChapter(page: Page): Promise<void> {
  await page.goto('/lessons/seat-14a');
  await hydrated(button(page, 'Mark as read'));
  await button(page, 'Mark as read').click();
  await expect(page.getByText('You have read this lesson.')).toBeVisible();
  await allSent(page);
}

test('a newcomer can plan, lock the seat, or get a quiz question with one press', async ({ page }) => {
  await page.goto('/');
  await expectAboveTabs(page, [
    link(page, 'Plan my evenings'),
    link(page, 'Quiz me'),
    button(page, 'Put a lock on it'),
  ]);
  await expect(link(page, 'chapters read')).toHaveCount(0);
  await link(page, 'Quiz me').click();
  await expect(title(page)).toHaveText('Quiz');
  await expect(page.locator('[data-question=open]').getByRole('heading', { level: 2 })).toBeFocused();
});

test('a returning visitor sees what to continue and the fence, also after Back', async ({ page }) => {
  const cards = lessonBySlug('seat-14a')!.cards.filter(({ core }) => core).length;
  await readFirstChapter(page);
  await page.getByRole('link', { name: 'Fencepost' }).click();
  const names = [
    `Review ${cards} cards`,
    'Start reading',
    '1 of 12 chapters read',
    /^Answer “Sell each/,
    'Quiz me',
    'Progress',
  ];
  await expect(title(page)).toHaveText(secondChapter.title);
  await expectAboveTabs(
    page,
    names.map((name) => link(page, name)),
  );
  await expect(page.getByText('One seat, 47 tickets')).toBeHidden();
  await expect(page.getByRole('list', { name: 'Or go your own way' }).getByRole('link')).toHaveCount(4);
  await link(page, /^Review/).click();
  await gradeCard(page, 'knew');
  await allSent(page);
  await page.goBack();
  await expect(link(page, `Review ${cards - 1} cards`)).toBeVisible();
});

for (const name of [/^Now answer it/, /^Next/]) {
  test(`“${name.source.slice(1)}” counts a chapter as read, and home and Practice go on from it`, async ({ page }) => {
    await page.goto('/lessons/fencing');
    await hydrated(button(page, 'Mark as read'));
    await page.getByRole('navigation', { name: 'After this lesson' }).getByRole('link', { name }).click();
    await expect(page).not.toHaveURL(/lessons.fencing/);
    await allSent(page);
    await page.goto('/');
    await expect(link(page, /^(Start|Continue) reading/)).toHaveAttribute('href', '/lessons/redlock-debate');
    const href = (await link(page, /^Answer “/).getAttribute('href'))!;
    await page.goto('/practice');
    await expect(link(page, /^(Start with the template|Answer in your own words)/)).toHaveAttribute('href', href);
  });
}

test('work that arrives does not change the page under a newcomer’s hands', async ({ page, context }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await button(page, 'Put a lock on it').click();
  await expect(page.getByText('One seat, one ticket')).toBeVisible();
  const other = await context.newPage();
  await readFirstChapter(other);
  const refresh = page.waitForResponse((response) => /\/\?_rsc/.test(response.url()));
  // As a tab does when work that waited has reached the server.
  await other.evaluate(() => localStorage.setItem('fencepost-arrived', String(Date.now())));
  await refresh;
  await button(page, 'Now freeze the holder').click();
  await expect(page.getByText('One seat, two tickets')).toBeVisible();
  await expect(title(page)).toHaveText(/^Learn distributed locks/);
  await page.reload();
  await expect(title(page)).toHaveText(secondChapter.title);
});

test('a wrong quiz answer shows on home and Progress, and both lead to its question first', async ({ page }) => {
  const { quizzes } = lessonBySlug('fencing')!;
  const quiz = quizzes.find(({ id }) => id === 'fencing-quiz-enforcer')!;
  const { question } = quiz;
  await markRead(page, ['seat-14a']);
  await page.goto(`/quiz?n=1&only=${quiz.id}`);
  await answerQuiz(page, quiz.id, false);
  await expect(page.getByText(/^Wrong\./).first()).toBeVisible();
  await allSent(page);
  await page.goto('/');
  await expect(link(page, /^Review/)).toHaveAccessibleDescription('Your mistake comes first.');
  await link(page, /^Review/).click();
  await expect(page.getByRole('heading', { name: question })).toBeVisible();
  await page.goto('/progress');
  await expect(chapterRows(page, 'Pauses and fencing')).toContainText('0 of 1 right');
  await expect(page.getByRole('region', { name: '1 open mistake' })).toContainText(question);
  await link(page, 'Study my mistake').click();
  await expect(page.getByRole('heading', { name: question })).toBeVisible();
  await expect(page.getByText('Card 1 of 1')).toBeVisible();
});

test('a press on the theme button before hydration counts', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const release = await holdScripts(page);
  await page.goto('/', { waitUntil: 'commit' });
  await button(page, 'Menu').click();
  await button(page, /^Use the \w+ theme/).click();
  release();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});
