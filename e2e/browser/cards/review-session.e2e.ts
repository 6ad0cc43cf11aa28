// A review continues where the learner left it, and helps with cards that they keep forgetting.
import { expect, type Locator, type Page } from '@playwright/test';
import { cardById } from '#lib/node/course/cards.ts';
import {
  cardButton,
  cardWords,
  expectLeft,
  giveGrade,
  gradeCard,
  openCardDetails,
  reveal,
  shownCard,
} from '../../support/answers/card.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { collectErrors, holdScripts } from '../../support/scripts.ts';
import { markRead } from '../../support/site/given-work.ts';
import { openReviewOf, storedCards } from '../../support/site/seeded-review.fixture.ts';
import { test } from '../../support/test.ts';

const question = (page: Page): Locator => page.getByRole('heading', { level: 2 });
const undo = (page: Page): Locator => page.getByRole('button', { name: /^Undo/ });

test('the first card shows before the scripts arrive, and a press made then shows its answer', async ({ page }) => {
  await openReviewOf(page, [{ id: 'leases-failed-renewal' }, { id: 'leases-formula' }]);
  const errors = collectErrors(page);
  const presses = {
    'leases-failed-renewal': () => cardButton(page, 'show').click(),
    'leases-formula': () => page.keyboard.press(' '),
  };
  for (const [id, press] of Object.entries(presses)) {
    const wake = await holdScripts(page);
    await page.reload({ waitUntil: 'commit' });
    await expect(question(page)).toHaveText(cardById(id)!.question);
    await expect(cardButton(page, 'show')).toBeVisible();
    await press();
    wake();
    await expect(cardButton(page, 'knew')).toBeVisible();
    await expect(question(page)).toHaveText(cardById(id)!.question);
    await giveGrade(page, 'knew');
    await allSent(page);
  }
  expect(errors).toEqual([]);
});

test('undo and the open answer survive the lesson and a reload, and undo is exact even offline', async ({
  page,
  context,
}) => {
  const userId = await openReviewOf(page, [{ id: 'leases-failed-renewal' }, { id: 'leases-formula' }]);
  const before = await storedCards(userId);
  await gradeCard(page, 'knew');
  await reveal(page);
  await allSent(page);
  await openCardDetails(page);
  await page.getByRole('link', { name: 'Leases in practice' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Leases/);
  for (const comeBack of [() => page.goBack(), () => page.reload()]) {
    await comeBack();
    await expect(cardButton(page, 'knew')).toBeVisible();
    await expect(question(page)).toHaveText(cardById('leases-formula')!.question);
    await expectLeft(page, 1);
    await expect(undo(page)).toContainText(cardWords.knew);
  }
  await page.keyboard.press('s');
  await allSent(page);
  await page.reload();
  await expect(question(page)).toHaveText('Nothing is due.');
  await expect(undo(page)).toContainText('setting aside');

  const otherTab = await context.newPage();
  await otherTab.goto('/review');
  await undo(otherTab).click();
  await expect(question(otherTab)).toHaveText(cardById('leases-formula')!.question);
  await expect(undo(page)).toContainText(cardWords.knew);
  await context.setOffline(true);
  await page.keyboard.press('u');
  await expect(question(page)).toHaveText(cardById('leases-failed-renewal')!.question);
  await expect(cardButton(page, 'knew')).toBeVisible();
  await context.setOffline(false);
  await allSent(page);
  expect(await storedCards(userId)).toEqual(before);
});

test('from its sixth lapse a card offers its paragraph, a run and a simpler card', async ({ page, context }) => {
  const text = { front: 'What does this do?\n\n```\nSET k v NX\n```', back: 'It takes a lock.' };
  await openReviewOf(page, [
    { id: 'options-release', lapses: 5 },
    { id: 'leech', lapses: 7, text },
  ]);
  const help = page.getByRole('region', { name: 'Another way to learn it' });
  await reveal(page);
  await expect(help).toBeHidden();
  await giveGrade(page, 'missed');
  await expect(question(page).locator('pre')).toHaveText('SET k v NX');
  await context.setOffline(true);
  await reveal(page);
  await expect(help.getByRole('link')).toHaveText(['Make a simpler card']);
  await giveGrade(page, 'knew');
  await reveal(page);
  await expect(shownCard(page)).toContainText(/Forgotten 6 times.*I missed it/);
  await expect(help.getByRole('blockquote')).toContainText('delete the key only if it still contains your value');
  const section = help.getByRole('link', { name: 'Read the section' });
  await expect(section).toHaveAttribute('href', '/lessons/redis#release-and-extend');
  await expect(help.getByRole('link', { name: 'Watch the demo' })).toHaveAttribute('href', /^\/demos\//);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await context.setOffline(false);
  await help.getByRole('link', { name: 'Make a simpler card' }).click();
  await expect(page.getByRole('textbox').first()).toHaveValue(/release a Redis lock/);
});

test('the header counts a graded card without asking the server', async ({ page }) => {
  await markRead(page, ['leases']);
  const { due } = await (await page.request.get('/api/me')).json();
  await page.goto('/review');
  await expect(page.getByRole('link', { name: new RegExp(`Cards.*${due} due`) })).toBeVisible();
  await page.route('/api/me', (route) => route.abort());
  await gradeCard(page, 'knew');
  await expect(page.getByRole('link', { name: new RegExp(`Cards.*${due - 1} due`) })).toBeVisible();
  expect((await (await page.request.get('/api/me')).json()).due).toBe(due - 1);
});
