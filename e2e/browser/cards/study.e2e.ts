// Study and drill: a newcomer reads a lesson, answers its quiz, keeps cards, and reviews them by keyboard alone.

import { expect } from '@playwright/test';
import { recallTable } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { dayMs } from '#lib/time.ts';
import {
  cardButton,
  cardGrades,
  expectLeft,
  giveGrade,
  gradeCard,
  gradeCards,
  openCardDetails,
  reveal,
  shownCard,
} from '../../support/answers/card.ts';
import { answerQuiz, checkButton, optionIn, questionsSaying } from '../../support/answers/question.ts';
import { openFolds } from '../../support/lesson-page.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { viewerOf } from '../../support/site/given-work.ts';
import { openReviewOf } from '../../support/site/seeded-review.fixture.ts';
import { gradesOf, startDeck } from '../../support/site/stored-work.fixture.ts';
import { test } from '../../support/test.ts';

test('lessons are complete without script', async ({ browser }) => {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await page.goto('/lessons/redlock-debate');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(lessonBySlug('redlock-debate')!.title);
  await expect(page.getByRole('heading', { name: 'Sources' })).toBeVisible();
  await expect(page.getByRole('main').locator('figure > [data-diagram]').first()).toBeVisible();
});

test('a missed question explains every option and is listed as an open mistake', async ({ page }) => {
  await page.goto('/lessons/fencing');
  const { id, options } = lessonBySlug('fencing')!.quizzes.find(({ pair }) => pair)!;
  const question = page.locator(`#${id}`);
  await answerQuiz(page, id, false);
  await expect(question.getByText('Wrong.', { exact: true })).toBeVisible();
  await question.getByRole('button', { name: /^Why not the other/ }).click();
  await expect(question.locator('li p')).toHaveCount(options.length);
  await expect(question.getByText('It comes back in your cards')).toBeVisible();
  await allSent(page);
  await page.reload();
  await expect(question.getByText('Wrong.', { exact: true })).toBeVisible();
  await page.goto('/review/deck');
  await page.getByRole('link', { name: 'Mistakes 1' }).click();
  await page.getByRole('link', { name: 'Review this card' }).click();
  await expect(page.getByText('You missed this before.')).toBeVisible();
  await expect(page.getByText('You chose your mistakes: 1 card.')).toBeVisible();
});

test('a section has a link of its own that is not part of its heading’s name', async ({ page }) => {
  await page.goto('/lessons/fencing');
  const heading = page.getByRole('heading', { level: 2, name: 'What the resource must do', exact: true });
  await heading.hover();
  const link = page.locator('.section-head', { has: heading }).getByRole('link', { name: 'Link to this section' });
  await expect(link).toHaveCSS('opacity', '1');
  await hydrated(link);
  await link.press('Enter');
  await expect(page).toHaveURL(/#what-the-resource-must-do$/);
  await expect(heading).toBeInViewport();
});

test('the answer of a card names its sources and the cards that it is often confused with', async ({ page }) => {
  const { cards } = lessonBySlug('redis')!;
  const confusable = cards.find(({ contrast, cites }) => contrast === 'release' && cites.length > 0)!;
  await page.goto(`/lessons/redis#${confusable.id}`);
  const card = page.locator(`#${confusable.id}`);
  await card.locator('summary').click();
  await expect(card.getByText(/^Sources?: /)).toBeVisible();
  await card
    .getByText(/^Often confused with: /)
    .getByRole('link')
    .first()
    .click();
  await expect(page).toHaveURL(/#/);
  await page.goto('/review');
  const firstCited = recallTable().findIndex(({ cites }) => cites.length > 0);
  for (let card = 0; card < firstCited; card += 1) await gradeCard(page, 'knew');
  await reveal(page);
  await openCardDetails(page);
  await expect(page.getByText(/^Sources?: /)).toBeVisible();
});

test('every kind of question can be answered from the keyboard', async ({ page }) => {
  await page.goto('/lessons/fencing');
  await openFolds(page);
  const order = questionsSaying(page, 'Put in order').last();
  await hydrated(order);
  await order
    .getByRole('button', { name: /^Move down/ })
    .first()
    .focus();
  await page.keyboard.press('Enter');
  await checkButton(order).press('Enter');
  await expect(order.getByText(/^(Right|Wrong|Not quite)(: .*)?\.$/)).toBeVisible();
  await page.goto('/lessons/redlock-debate');
  await openFolds(page);
  const number = questionsSaying(page, 'Type a number').last();
  await hydrated(number);
  await number.getByRole('textbox').fill('1e3');
  await page.keyboard.press('Enter');
  await expect(number.getByRole('alert')).toContainText('“1e3” is not a plain number.');
  await expect(number.getByRole('textbox')).toBeFocused();
  await number.getByRole('textbox').fill('12345');
  await page.keyboard.press('Enter');
  await expect(number.getByText('Wrong.', { exact: true })).toBeVisible();
  await allSent(page);
  let sent = 0;
  page.on('request', (request) => {
    if (request.url().endsWith('/api/reviews')) sent += 1;
  });
  await number.getByRole('textbox').press('Enter');
  await number.getByRole('button', { name: 'Try again' }).click();
  await expect(number.getByRole('textbox')).toHaveValue('');
  await expect(number.getByRole('textbox')).toBeFocused();
  expect(sent, 'an answer that stands is not kept a second time').toBe(0);
  const choice = questionsSaying(page, 'Choose one').last();
  await optionIn(choice, 0).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(optionIn(choice, 1)).toBeFocused();
  await expect(choice.getByText(/^(Right|Wrong|Not quite)(: .*)?\.$/)).toBeVisible();
});

test.describe('a learner in Tokyo', () => {
  test.use({ timezoneId: 'Asia/Tokyo' });

  test('has the day of Tokyo from the first page on, by a cookie that contains only the time zone', async ({
    page,
    context,
  }) => {
    await page.goto('/lessons');
    expect(await context.cookies()).toMatchObject([{ name: 'fencepost-zone', value: 'Asia/Tokyo', sameSite: 'Lax' }]);
  });

  test('who was in Samoa before gets the day of Tokyo automatically', async ({ page, context, baseURL }) => {
    await startDeck(page);
    // The open page would send its zone to the server again, and the test could mistake its requests for those of the
    // next page.
    await page.goto('about:blank');
    await context.addCookies([{ name: 'fencepost-zone', value: 'Pacific/Pago_Pago', url: baseURL ?? '' }]);
    const renewed = page.waitForResponse('**/api/study?of=all');
    // The server renders the cards before the browser can correct the cookie.
    await page.goto('/review?of=all');
    await renewed;
    await reveal(page);
    await expect(page.getByRole('heading', { level: 1 })).toHaveCount(1);
    await expect(page.getByRole('heading', { level: 2 })).toHaveCount(1);
  });
});

test.describe('review', () => {
  test('a newcomer opens on the essentials, and drills them by keyboard across a reload', async ({ page, context }) => {
    expect(await (await page.goto('/review'))?.text()).toContain(`>${recallTable()[0]!.question}<`);
    await expect(page.getByText('Cards · The essentials')).toBeVisible();
    await hydrated(cardButton(page, 'show'));
    expect(await context.cookies()).toMatchObject([{ name: 'fencepost-zone' }]);
    for (let card = 1; card <= 8; card += 1) {
      if (card === 4) await allSent(page).then(() => page.reload());
      await expect(page.getByText(`Card ${card} of 8`)).toBeVisible();
      await reveal(page);
      await expect(cardGrades(page)).toHaveText(/I missed it again in this round.*I knew it due tomorrow/);
      await page.keyboard.press(' 234'[card % 4]!);
    }
    await expect(page.getByText('You knew 8 of 8')).toBeVisible();
    await expect(page.getByRole('heading', { name: 'Done for now.' })).toBeVisible();
    await expect(page.getByText('Your next cards come back tomorrow.')).toBeVisible();
    await expect(page.getByText('Saved', { exact: true })).toBeVisible();
    expect((await gradesOf(await viewerOf(page))).map(({ grade }) => grade)).toEqual(Array(8).fill(3));
    await page.reload();
    await expect(page.getByRole('heading', { name: 'Nothing is due.' })).toBeVisible();
    await expect(page.getByText('Your next cards come back tomorrow.')).toBeVisible();
  });

  test('the end of a round says what a missed card teaches', async ({ page }) => {
    await page.goto('/review');
    await gradeCard(page, 'missed');
    await gradeCards(page, 8, 'knew');
    const statement = recallTable()[0].remember.replaceAll('`', '');
    await expect(page.getByRole('region', { name: 'Done' }).getByRole('listitem')).toHaveText([statement]);
  });

  test('a card that asks for a number rejects other text with a message, and keeps its answer hidden', async ({
    page,
  }) => {
    const asked = lessonBySlug('scale')!.cards.find(({ kind }) => kind === 'number')!;
    await openReviewOf(page, [{ id: asked.id }]);
    const field = page.getByRole('textbox', { name: 'Your number' });
    const grades = cardGrades(page);
    await hydrated(field);
    await field.fill('abc');
    await field.press('Enter');
    await expect(page.getByRole('main').getByRole('alert')).toContainText('“abc” is not');
    await expect(grades).toBeHidden();
    await expect(field).toBeFocused();
    await field.fill(String(asked.value));
    await field.press('Enter');
    await expect(grades).toBeVisible();
    await expect(page.getByText(/^Right\. Your answer: /)).toBeVisible();
  });

  test('a visitor drills an unread chapter, and then takes as many more cards as the link says', async ({ page }) => {
    const { title, cards } = lessonBySlug('sagas')!;
    const count = cards.filter(({ core }) => core).length;
    await page.goto('/review');
    await page.getByText('Other cards').click();
    await page.getByRole('link', { name: title }).click();
    await expect(page.getByText(`Card 1 of ${count}`)).toBeVisible();
    expect(await viewerOf(page)).toBeUndefined();
    await gradeCards(page, count, 'knew');
    await expect(page.getByRole('link', { name: 'Read about this' })).toHaveAttribute('href', '/lessons/sagas');
    await expect(page.getByRole('link', { name: '8 more cards' })).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(page.getByText('Card 1 of 8')).toBeVisible();
    await gradeCards(page, 8, 'knew');
    await expect(page.getByText('You knew 8 of 8')).toBeVisible();
    await allSent(page);
    expect(await (await page.request.get('/api/me')).json()).toMatchObject({
      read: [],
      due: 0,
      kept: { length: count + 8 },
    });
  });

  test('the cards of a skimmed chapter join the deck without a grade, as its link says', async ({ page }) => {
    await page.goto('/lessons/sagas');
    await hydrated(page.getByRole('button', { name: 'Mark as read' }));
    await page.getByRole('link', { name: 'Review its cards They come back before you forget them' }).click();
    await expect(shownCard(page)).toBeVisible();
    await allSent(page);
    await page.goto('/review');
    const { title, cards } = lessonBySlug('sagas')!;
    await expect(shownCard(page)).toContainText(title);
    await expectLeft(page, cards.filter(({ core }) => core).length);
  });

  test('a held Space grades nothing, and after a wrong number Space counts the card as missed', async ({ page }) => {
    const userId = await openReviewOf(page, [{ id: 'leases-crash' }]);
    await page.getByRole('textbox', { name: 'Your number' }).fill('12345');
    await page.keyboard.press('Enter');
    await expect(page.getByText('Wrong.', { exact: true })).toBeVisible();
    await page.keyboard.press(' ');
    await expect(page.getByText('Once more, 1 left')).toBeVisible();
    for (let held = 0; held < 4; held += 1) await page.keyboard.down(' ');
    await page.keyboard.up(' ');
    await expect(cardButton(page, 'knew')).toBeVisible();
    await allSent(page);
    expect((await gradesOf(userId)).map(({ grade }) => grade)).toEqual([1]);
  });

  test('in a chapter, the same keys go to the card that has the focus', async ({ page }) => {
    await page.goto('/lessons/seat-14a');
    for (const [at, [keys, words]] of (
      [
        ['  ', 'You knew it'],
        [' 1', 'You missed it'],
      ] as const
    ).entries()) {
      const card = page.locator('.recall-card').nth(at);
      await hydrated(card);
      await card.locator('summary').focus();
      await page.keyboard.type(keys);
      await expect(card).toContainText(words);
    }
    await expect(page.getByText(/^You (knew|missed) it/)).toHaveCount(2);
  });

  test('a page left open overnight asks for the new day in the morning', async ({ page }) => {
    await page.clock.install();
    await page.goto('/review');
    await reveal(page);
    const renders: string[] = [];
    page.on('request', (request) => {
      if (new URL(request.url()).pathname === '/api/study') renders.push(request.url());
    });
    // The browser's clock alone is not enough: the server has to agree that a day has passed.
    await page.clock.fastForward('24:00:00');
    await expect(cardButton(page, 'knew')).toBeVisible();
    expect(renders).toEqual([]);
    await page.route('**/api/me', async (route) => {
      const response = await route.fetch();
      const me = await response.json();
      await route.fulfill({ response, json: { ...me, now: me.now + dayMs } });
    });
    // The page skips a check while the one before is still under way.
    await expect(async () => {
      await page.clock.fastForward('24:00:00');
      await expect.poll(() => renders.length, { timeout: 1000 }).toBeGreaterThan(0);
    }).toPass();
  });

  test('an outdated tab gets a message and overwrites nothing', async ({ context }) => {
    const one = await context.newPage();
    await startDeck(one);
    const two = await context.newPage();
    await two.goto('/review');
    const question = await two.getByRole('heading', { level: 2 }).textContent();
    await gradeCard(two, 'knew');
    await expect(two.getByText('Saved', { exact: true })).toBeVisible();
    await expect(one.getByRole('heading', { level: 2 })).toHaveText(question ?? '');
    await reveal(one);
    await giveGrade(one, 'missed');
    await expect(one.getByRole('main').getByRole('alert')).toContainText('was reviewed in another tab');
    await two.reload();
    await expectLeft(two, 7);
  });
});
