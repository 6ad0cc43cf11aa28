// The learner controls their deck: sets cards aside and takes them back, searches the list, and reviews a selection.
import { expect, type Page } from '@playwright/test';
import { mainLessons } from '#content/path.ts';
import { comesWithReading } from '#lib/cards/card.ts';
import { cardsPerPage } from '#lib/cards/deck/listing.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons, lessonBySlug } from '#lib/node/course/lessons.ts';
import { expectLeft, gradeCard, reveal } from '../../support/answers/card.ts';
import { answerQuiz } from '../../support/answers/question.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { alertsAt, hydrated } from '../../support/scripts.ts';
import { markRead } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

const lesson = lessonBySlug('seat-14a')!;
const coreCards = lesson.cards.filter(({ core }) => core);
const cards = coreCards.length;
const plain = (text: string) => text.replaceAll('`', '');
const [first, second] = coreCards.map(({ question }) => plain(question)) as [string, string];

const readLesson = (page: Page) => markRead(page, [lesson.slug]);

const question = (page: Page) => page.getByRole('heading', { level: 2 });
const row = (page: Page, asked: string) => page.getByRole('listitem').filter({ hasText: asked });
const found = (page: Page) => page.getByRole('region', { name: 'Found' });
const quickFilter = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Quick filters' }).getByRole('link', { name, exact: true });
const roundLinks = (page: Page) => page.getByRole('main').locator('a[href="/review"]:visible, a[href^="/review?"]');
const said = (page: Page) => page.getByRole('form', { name: 'Cards' }).getByRole('status');

/**
 * Presses a button in the list with the keyboard. Before the page is hydrated, that would load it again, as without
 * script.
 */
async function pressByKey(page: Page, name: string) {
  const button = page.getByRole('button', { name });
  await hydrated(button);
  await button.focus();
  await page.keyboard.press('Enter');
}

test('“s” sets a card aside, “u” takes that back, and neither waits for the network', async ({ page, context }) => {
  await readLesson(page);
  await page.goto('/review');
  await expect(question(page)).toHaveText(first);
  await reveal(page);
  await context.setOffline(true);
  await page.keyboard.press('s');
  await expect(question(page)).toHaveText(second);
  await expect(question(page)).toBeFocused();
  await page.keyboard.press('u');
  await expect(question(page)).toHaveText(first);
  await page.keyboard.press('s');
  // The first request may have been sent just before the network was cut.
  await expect(page.getByText(/[23] not saved yet/)).toBeVisible();
  await context.setOffline(false);
  await expect(page.getByText('Set aside, and saved')).toBeVisible({ timeout: 30_000 });
  await allSent(page);
  await page.reload();
  await expect(question(page)).toHaveText(second);
  await expectLeft(page, cards - 1);
  await expect(page.getByRole('link', { name: new RegExp(`^Cards ?, ${cards - 1} due$`) })).toBeVisible();
});

test('a key pressed in the open palette does nothing to the card behind it', async ({ page }) => {
  await readLesson(page);
  await page.goto('/review');
  await expect(question(page)).toHaveText(first);
  await hydrated(page.getByRole('banner').getByRole('button').first());
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.press('s');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(question(page)).toHaveText(first);
  await expect(page.getByText('Set aside, and saved')).toHaveCount(0);
});

test('the button sets a card aside too, and the end of a review counts those cards and links to the deck', async ({
  page,
}) => {
  await readLesson(page);
  await page.goto('/review');
  await reveal(page);
  for (let card = 0; card < cards; card += 1) {
    await page.getByRole('button', { name: /^Set aside/ }).click();
  }
  await expect(page.getByRole('heading', { name: 'Done for now.' })).toBeFocused();
  await expect(page.getByText(`You set ${cards} cards aside.`)).toBeVisible();
  await allSent(page);
  await page.setViewportSize({ width: 390, height: 480 });
  await page.getByText('Other cards', { exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Review one chapter' })).toBeInViewport();
  await page.getByRole('navigation', { name: 'Your cards' }).getByRole('link', { name: 'All cards' }).click();
  await expect(page.getByText(`${cards} cards: ${cards} set aside.`)).toBeVisible();
  await expect(page.getByRole('link', { name: /^Review th/ })).toHaveCount(0);
});

test('the list shows the state of each card, has a filter form, and sets cards aside and takes them back by keyboard', async ({
  page,
}) => {
  await readLesson(page);
  await page.goto('/review');
  await gradeCard(page, 'knew');
  await allSent(page);
  await page.getByText('Other cards', { exact: true }).click();
  await page.getByRole('navigation', { name: 'Your cards' }).getByRole('link', { name: 'All cards' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'All cards' })).toBeVisible();
  await expect(row(page, first)).toContainText('Due tomorrow');
  await expect(row(page, second)).toContainText('New');
  await pressByKey(page, `Set aside: ${second}`);
  await expect(said(page)).toContainText(`Set aside: “${second}”`);
  await expect(row(page, second)).toContainText(/Set aside.*Restore/);
  await expect(page.getByRole('button', { name: `Restore: ${second}` })).toBeFocused();
  await expect(page.getByRole('link', { name: new RegExp(`^Cards ?, ${cards - 2} due$`) })).toBeVisible();
  await page.getByText('More filters', { exact: true }).click();
  await page.getByLabel('Status').selectOption({ label: 'Set aside (1)' });
  await page.getByRole('button', { name: 'Apply filters' }).press('Enter');
  await expect(page).toHaveURL(/state=aside.*#found$/);
  await expect(found(page).getByText(`1 of ${cards} cards.`)).toBeVisible();
  await pressByKey(page, `Restore: ${second}`);
  await expect(found(page).getByText('No cards match these filters.')).toBeVisible();
  await expect(said(page)).toContainText(`Restored: “${second}”`);
  await expect(said(page)).toBeFocused();
  await quickFilter(page, 'All').click();
  await expect(row(page, second)).toContainText('New');
  await page.getByLabel('Words').fill('no such words anywhere');
  await page.keyboard.press('Enter');
  await expect(found(page).getByText('No cards match these filters.')).toBeVisible();
  await expect(page.getByLabel('Words')).toHaveValue('no such words anywhere');
});

test('without the network, a press in the list gives a message and loses nothing, and two presses are both kept', async ({
  page,
  context,
}) => {
  await readLesson(page);
  await page.goto('/review/deck');
  await context.setOffline(true);
  const button = page.getByRole('button', { name: `Set aside: ${first}` });
  await button.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await pressByKey(page, `Set aside: ${first}`);
  await expect(said(page)).toHaveText('Not saved: the server did not answer. Try again.');
  await expect(async () => {
    const pressed = (await button.boundingBox())!;
    const message = (await said(page).boundingBox())!;
    expect(pressed.y + pressed.height, 'the message covers the button').toBeLessThanOrEqual(message.y);
  }).toPass({ timeout: 10_000 });
  await expect(row(page, first)).toContainText('New');
  await context.setOffline(false);
  await pressByKey(page, `Set aside: ${first}`);
  await pressByKey(page, `Set aside: ${second}`);
  for (const asked of [first, second]) await expect(row(page, asked)).toContainText(/Set aside.*Restore/);
});

test('a card in the list leads to its place in the lesson, where a card that was set aside can be kept again', async ({
  page,
}) => {
  const extra = lesson.cards.find(({ core }) => !core)!;
  const asked = plain(extra.question);
  const card = page.locator(`#${extra.id}`);
  async function keep(): Promise<void> {
    await expect(card).toBeInViewport();
    await card.getByRole('button', { name: /^Keep/ }).click();
    await expect(card.getByText('In your cards')).toBeVisible();
    await page.goto('/review/deck');
  }
  await page.goto(`/lessons/${lesson.slug}#${extra.id}`);
  await keep();
  await pressByKey(page, `Set aside: ${asked}`);
  await expect(said(page)).toContainText('Set aside');
  await page.getByRole('link', { name: asked, exact: true }).click();
  await page.getByRole('link', { name: 'Read about this' }).click();
  await keep();
  await expect(row(page, asked)).toContainText('New');
});

test('an outdated deck page does not overwrite later changes', async ({ context }) => {
  const one = await context.newPage();
  const two = await context.newPage();
  await readLesson(one);
  for (const page of [one, two]) await page.goto('/review/deck');
  await pressByKey(one, `Set aside: ${first}`);
  await expect(said(one)).toContainText('Set aside');
  await pressByKey(one, `Restore: ${first}`);
  await expect(said(one)).toContainText('Restored');
  await pressByKey(two, `Set aside: ${first}`);
  await expect(said(two)).toContainText('was changed elsewhere');
  await expect(row(two, first)).toContainText('New');
});

test('cards that are not due can be reviewed ahead, with a line that says what was chosen and a way back', async ({
  page,
}) => {
  await readLesson(page);
  await page.goto('/review');
  for (let card = 0; card < cards; card += 1) await gradeCard(page, 'knew');
  await expect(page.getByRole('heading', { name: 'Done for now.' })).toBeVisible();
  await allSent(page);
  await page.goto('/review/deck?state=learning');
  await page.getByRole('link', { name: `Review these ${cards} cards` }).click();
  await expect(page).toHaveURL('/review?state=learning');
  await expect(page.getByText(`You chose cards that you are learning: ${cards} cards, ahead of time.`)).toBeVisible();
  for (let card = 0; card < cards; card += 1) await gradeCard(page, 'knew');
  await expect(page.getByRole('heading', { name: 'Done for now.' })).toBeFocused();
  await expect(page.getByText(`You knew ${cards} of ${cards}`)).toBeVisible();
  await allSent(page);
  await page.getByRole('link', { name: 'Back to the list' }).click();
  await expect(page).toHaveURL('/review/deck?state=learning');
  await page.goto('/review');
  await expect(page.getByRole('heading', { name: 'Nothing is due.' })).toBeVisible();
});

test('one button starts a round: today’s cards, or those of the filter', async ({ page }) => {
  await readLesson(page);
  await page.goto('/review/deck');
  await expect(quickFilter(page, `New ${cards}`)).toBeVisible();
  await expect(page.getByRole('link', { name: /^Mistakes/ })).toHaveCount(0);
  await expect(roundLinks(page)).toHaveText([`Review ${cards} cards for today`]);
  await roundLinks(page).click();
  await gradeCard(page, 'missed');
  await gradeCard(page, 'knew');
  await allSent(page);
  await page.goto('/review/deck');
  await expect(roundLinks(page)).toHaveText([`Review ${cards - 1} cards for today`]);
  await quickFilter(page, 'Mistakes 1').click();
  await expect(roundLinks(page)).toHaveText(['Review this card']);
  await page.goto('/review/deck?state=forgotten');
  await roundLinks(page).click();
  await expect(page.getByText(/You chose what you forgot in the last 7 days: 1 card/)).toBeVisible();
  await expect(question(page)).toHaveText(first);
});

test('after a newcomer’s missed question, that button starts the essentials', async ({ page }) => {
  const { id } = lesson.quizzes.find(({ options }) => options)!;
  await page.goto(`/quiz?n=1&only=${id}`);
  await answerQuiz(page, id, false);
  await allSent(page);
  await page.goto('/review/deck');
  await expect(page.getByRole('link', { name: /early$/ })).toHaveCount(0);
  await page.getByRole('link', { name: 'Learn 8 more cards' }).click();
  await expectLeft(page, 8);
});

test('a malformed address gives a message and the ordinary page', async ({ page }) => {
  await page.goto('/review/deck?state=asleep');
  await expect(page.getByText('You have no cards yet.')).toBeVisible();
  await readLesson(page);
  const alert = page.getByRole('main').getByRole('alert');
  for (const query of ['lesson=nowhere', 'kind=poem', 'state=due&state=new', `q=${'x'.repeat(200)}`, 'of=%00']) {
    expect(await alertsAt(page, `/review/deck?${query}`)).toMatch(/ link .*\. Here are all your cards/);
  }
  await page.goto('/review?kind=poem');
  await expect(alert).toHaveText(/ link .*\. Here is /);
  await page.goto('/review?lesson=fencing&of=all');
  await expect(alert).toContainText('None of your cards match this link.');
  await expect(question(page)).toHaveText(first);
});

test('the list works without script: filters, setting aside and taking back', async ({ page, browser }) => {
  await readLesson(page);
  const context = await browser.newContext({
    javaScriptEnabled: false,
    storageState: await page.context().storageState(),
  });
  const bare = await context.newPage();
  await bare.goto('/review/deck');
  await bare.getByLabel('Words').fill(first.split(' ').slice(0, 4).join(' '));
  await bare.getByText('More filters', { exact: true }).click();
  await bare.getByLabel('From', { exact: true }).selectOption(lesson.slug);
  await bare.getByRole('button', { name: 'Search' }).click();
  await expect(found(bare).getByText(/^\d+ of \d+ cards\.$/)).toBeVisible();
  await bare.getByRole('button', { name: `Set aside: ${first}` }).click();
  await expect(said(bare)).toContainText(`Set aside: “${first}”`);
  await expect(row(bare, first)).toContainText(/Set aside.*Restore/);
  await bare.getByRole('button', { name: `Restore: ${first}` }).click();
  await expect(said(bare)).toContainText(`Restored: “${first}”`);
  await expect(row(bare, first)).toContainText('New');
  await context.close();
});

test('a deck of the whole course is listed in pages and filtered', async ({ page }) => {
  const deck = allCards().filter((card) => comesWithReading(card, mainLessons));
  for (const { slug } of allLessons()) await markRead(page, [slug]);
  await page.goto('/review/deck');
  await expect(page.getByRole('button', { name: /^Set aside: / })).toHaveCount(cardsPerPage);
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await page.evaluate(() => document.body.scrollHeight)).toBeLessThanOrEqual(5 * 844);
  await page.getByRole('link', { name: 'Next', exact: true }).click();
  await expect(page.getByText(`Page 2 of ${Math.ceil(deck.length / cardsPerPage)}`)).toBeVisible();
  await expect(row(page, plain(deck[cardsPerPage]!.question))).toBeVisible();
  await page.goto('/review/deck?kind=number&q=row');
  await expect(found(page).getByText(new RegExp(`^\\d+ of ${deck.length} cards\\.$`))).toBeVisible();
});

test('axe finds nothing on the deck’s pages in either theme, and all of them fit a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  async function look(what: string) {
    // A page that is rendered on request sends its title after its text.
    await expect(page).toHaveTitle(/ · Fencepost$/);
    expect(await objectionsInBothThemes(page), what).toEqual([]);
    const sideways = () =>
      page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    await expect.poll(sideways, what).toBeLessThanOrEqual(0);
  }
  await readLesson(page);
  await page.goto('/review');
  await gradeCard(page, 'missed');
  await look('a review with something to undo');
  await allSent(page);
  await page.goto('/review/deck');
  await pressByKey(page, `Set aside: ${second}`);
  await expect(said(page)).toContainText('Set aside');
  await page.getByText('More filters').click();
  await look('the deck');
  await page.goto('/review/deck?q=zebra');
  await look('nothing found');
  await page.goto('/review?state=forgotten');
  await look('a chosen review');
  await gradeCard(page, 'knew');
  await look('the end of a chosen review');
});
