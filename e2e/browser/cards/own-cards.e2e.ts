// A learner's own cards and notes, and cards made of misses.
import { expect, type Locator, type Page } from '@playwright/test';
import { giveGrade, openCardDetails, reveal } from '../../support/answers/card.ts';
import { answerQuestion, checkButton } from '../../support/answers/question.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { openFolds } from '../../support/lesson-page.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { finishConversation, pressInStep } from '../../support/site/conversation.ts';
import { test } from '../../support/test.ts';
import { leavePage } from '../../support/visitor.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name }).first();
const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });

async function press(page: Page, name: string | RegExp): Promise<void> {
  await hydrated(button(page, name));
  await button(page, name).click();
}

test('a visitor writes a card with gaps, keeps it through a failed save, reviews, edits and deletes it', async ({
  page,
  context,
}) => {
  await page.goto('/review/cards/new');
  const question = page.getByRole('textbox', { name: 'Question' });
  await press(page, 'Add card');
  await expect(page.getByText('Write a question.')).toBeVisible();
  await question.fill('```\nSET <b> NX PX {{c1::30::ms}}\n```');
  await question.evaluate((field: HTMLTextAreaElement) => field.setSelectionRange(12, 15));
  await press(page, 'Make a gap');
  await press(page, 'Next card');
  await expect(region(page, 'Preview').locator('pre')).toHaveText(['SET <b> […] PX 30', 'SET <b> NX PX 30']);
  const buffer = await (await page.request.get('/icons/192.png')).body();
  await page.locator('[type=file]').last().setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer });
  await expect(region(page, 'Preview').locator('img')).toHaveJSProperty('naturalWidth', 192);
  await page.getByLabel('Tags').fill('größe');
  await context.setOffline(true);
  await press(page, 'Add 2 cards');
  await expect(page.getByText('Your text is kept.')).toBeVisible();
  await context.setOffline(false);
  await page.reload();
  await button(page, 'Add 2 cards').dblclick();
  await page.getByRole('link', { name: 'today’s cards' }).click();

  await expect(region(page, 'Card').locator('pre')).toHaveText('SET <b> NX PX [ms]');
  await reveal(page);
  await expect(region(page, 'Card').locator('pre')).toHaveText('SET <b> NX PX 30');
  await openCardDetails(page);
  await press(page, 'Add a note');
  await page.keyboard.type('use 1 s');
  await page.keyboard.press('Escape');
  await expect(page.getByText('Saved', { exact: true })).toBeVisible();
  await giveGrade(page, 'knew');
  // The other gap waits for tomorrow.
  await expect(region(page, 'Card')).toBeHidden();
  await allSent(page);

  await page.goto('/review/deck?tag=größe');
  await press(page, 'Set aside: SET <b> […]');
  await expect(button(page, 'Restore')).toBeVisible();
  await page.getByRole('link', { name: 'SET <b> NX PX [ms]' }).click();
  await page.getByRole('link', { name: 'Edit' }).click();
  await question.fill('The lease lasts {{c1::30}} ms.');
  await expect(page.getByText('Saving deletes the 1 card')).toBeVisible();
  await page.keyboard.press('Control+Enter');
  await expect(region(page, 'Question')).toHaveText('The lease lasts […] ms.');
  await expect(page.getByLabel('Your note')).toHaveValue('use 1 s');
  await expect(page.getByRole('row', { name: /Knew it/ })).toBeVisible();
  await press(page, 'Delete this card');
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await press(page, 'Yes, delete 1 card');
  await expect(page.getByRole('main')).toContainText(/New card.*Deleted 1 card.*You have no cards yet/);
});

test('a visitor’s note and miss, made offline, are sent by the next page', async ({ page, context }) => {
  const place = '[data-note="lesson:fencing"]';
  await page.goto('/lessons/fencing');
  await page.locator(place).scrollIntoViewIfNeeded();
  await page.locator(place).getByRole('button').click();
  await context.setOffline(true);
  await page.keyboard.insertText('The <store> checks.');
  await expect(page.getByText('Kept on this device until')).toBeVisible();
  await openFolds(page);
  const quiz = page.getByRole('region', { name: 'Which value makes a reliable fencing token?' });
  await answerQuestion(quiz, /clock/);
  await expect(quiz).toContainText('It comes back in your cards');
  await page.close();
  await context.setOffline(false);
  const next = await context.newPage();
  await Promise.all([next.waitForResponse('**/api/reviews'), next.goto('/review/deck')]);
  await expect(region(next, 'Found')).toContainText('makes a reliable fencing token');
  await leavePage(next);
  await next.evaluate(() => localStorage.clear());
  await next.goto('/lessons/fencing');
  await next.locator(place).scrollIntoViewIfNeeded();
  await expect(next.getByLabel('Your note')).toHaveValue('The <store> checks.');
});

test('misses that the course has no card for become own cards, and a filter pauses and deletes them', async ({
  page,
}) => {
  async function makeCard(within: Locator | Page = page): Promise<void> {
    await within.getByRole('button', { name: 'Make it a card' }).first().dblclick();
    await expect(within.getByRole('button', { name: 'In your cards' })).toBeFocused();
  }
  await page.goto('/demos/break/released-twice');
  await hydrated(page.getByRole('button', { name: 'Make it a card' }));
  await makeCard();
  await page.goto('/demos/fix/fix-bare-delete');
  await press(page, 'Test this design');
  await makeCard();
  await page.goto('/quiz?n=1&only=redlock-validity');
  await hydrated(checkButton(page));
  for (const field of await page.getByRole('main').getByRole('textbox').all()) await field.fill('999');
  await checkButton(page).click();
  await expect(page.getByText('It comes back in your cards')).toBeVisible();
  await allSent(page);
  await page.goto('/practice/booking');
  await page
    .getByRole('textbox')
    .fill('I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat.');
  await press(page, /^Done/);
  for (let point = 0; point < 5; point += 1)
    for (const name of [/^I said it aloud/, /^I left it out/, /^Continue/]) await pressInStep(page, name);
  await finishConversation(page);
  await page.locator('summary', { hasText: 'To fix' }).first().click();
  await makeCard();
  await allSent(page);

  await page.goto('/review/deck?tag=missed');
  await expect(region(page, 'Found').getByRole('listitem')).toHaveText([
    /node-redlock/,
    /two changes/,
    /gets no reply/,
  ]);
  await press(page, 'Pause 3 cards');
  await expect(button(page, 'Resume 3 cards')).toBeFocused();
  await expect(page.getByText('8 cards: 5 new, 3 paused.')).toBeVisible();
  await press(page, 'Delete 3 cards');
  await press(page, 'Yes, delete 3 cards');
  // The course's cards stay: five missed points.
  await expect(page.getByText('You have 5 cards, and have reviewed none yet.')).toBeVisible();
});
