// A quiz from the one press that starts it, through digits and Enter, to its result and the retry.
import { expect, type Locator, type Page, type Route } from '@playwright/test';
import { mainLessons } from '#content/path.ts';
import { drawnPicturesPath } from '#lib/cards/answer-picture.ts';
import { questionById } from '#lib/node/course/quiz/bank.ts';
import { quizAddress } from '#lib/quiz/address.ts';
import { answerQuiz, digitsOf, optionIn, pickHint } from '../../support/answers/question.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

const link = (page: Page, name: string): Locator => page.getByRole('main').getByRole('link', { name }).first();

const chapterChoice = (page: Page, about: string): Locator =>
  page.getByRole('button', { name: `${about}: choose a chapter` });

async function answer(page: Page, id: string, isRight: boolean): Promise<void> {
  const question = page.locator(`#${id}`);
  await expect(question.getByRole('heading')).toBeFocused();
  await page.keyboard.type(digitsOf(id, isRight));
  if (questionById(id).quiz.kind !== 'single') await page.keyboard.press('Enter');
  await expect(question.locator('[role=status]:not(:empty), [aria-live]').first()).toContainText(
    isRight ? 'Right' : 'Wrong',
  );
  await page.keyboard.press('Enter');
}

/** “I don’t know” answers a question of any kind. */
async function pass(page: Page, place: string): Promise<void> {
  await expect(page.getByText(`Question ${place}`)).toBeVisible();
  const dontKnow = page.getByRole('button', { name: /^I don’t know/ });
  await hydrated(dontKnow);
  await dontKnow.click();
  await page.getByRole('button', { name: /^(Continue|See the result)/ }).click();
}

test('“Quiz me” shows a first question at once, and a fresh round the second time', async ({ page }) => {
  for (const address of ['/', '/lessons/sagas']) {
    await page.goto(address);
    const rounds = new Set<string>();
    for (let press = 0; press < 2; press += 1) {
      await hydrated(link(page, 'Quiz me'));
      await link(page, 'Quiz me').click();
      await expect(page.getByText(/^Question 1 of/)).toBeVisible();
      await expect(page.getByRole('button', { name: 'Start a new round' })).toBeHidden();
      rounds.add(page.url());
      await page.goBack();
      await expect(page.getByText(/^Question 1 of/)).toBeHidden();
    }
    expect(rounds.size, address).toBe(2);
  }
  for (const slug of mainLessons)
    expect(await (await page.request.get(`/lessons/${slug}`)).text()).toContain(`href="${quizAddress(slug)}"`);
});

for (const viewport of [
  { width: 390, height: 664 },
  { width: 1280, height: 800 },
]) {
  test(`a chapter is chosen above the question and above the result, at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('/quiz');
    await expect(page.locator('[data-option]').last()).toBeInViewport({ ratio: 1 });
    await expect(chapterChoice(page, 'The essentials')).toBeInViewport({ ratio: 1 });
    await chapterChoice(page, 'The essentials').click();
    const list = page.getByRole('navigation', { name: 'Start a new round on' });
    await expect(list.getByRole('link')).toHaveCount(mainLessons.length + 2);
    await expect(list.getByRole('link').last()).toBeInViewport({ ratio: 1 });
    expect(await objectionsInBothThemes(page)).toEqual([]);
    const chapter = 'Redis locks and leases';
    await list.getByRole('link', { name: chapter }).click();
    await expect(chapterChoice(page, chapter)).toBeVisible();
    for (const id of new URL(page.url()).searchParams.get('ask')!.split('.'))
      expect(questionById(id).lesson).toBe('redis');

    await page.getByText('Quiz settings').click();
    await page.getByRole('radio', { name: '5', exact: true }).check();
    await page.getByRole('button', { name: 'Start a new round' }).click();
    for (const number of [1, 2, 3, 4, 5]) await pass(page, `${number} of 5`);
    await expect(page.getByRole('heading', { name: '0 of 5 right', exact: true })).toBeFocused();
    await expect(chapterChoice(page, chapter)).toBeInViewport({ ratio: 1 });
    await chapterChoice(page, chapter).press('Enter');
    await page.keyboard.press('Tab');
    await expect(list.getByRole('link', { name: /^My progress/ })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.getByText('Question 1 of 5')).toBeVisible();
    await expect(chapterChoice(page, 'The essentials')).toBeVisible();
  });
}

test('a press beside the list of chapters closes it, and answers nothing', async ({ page }) => {
  await page.goto('/quiz?seed=1&ask=common-mistakes-quiz-nested-helpers');
  const dontKnow = page.getByRole('button', { name: /^I don’t know/ });
  await hydrated(dontKnow);
  const { x, y } = (await dontKnow.boundingBox())!;
  await chapterChoice(page, 'Common mistakes').click();
  await page.mouse.click(x + 10, y + 10);
  await expect(page.getByRole('navigation', { name: 'Start a new round on' })).toBeHidden();
  await expect(page.locator('[data-question=open]')).toBeVisible();
});

test('after “Leave” at question 4, Quiz goes on there, and offers a new round', async ({ page }) => {
  await page.goto('/quiz');
  for (const number of [1, 2, 3]) await pass(page, `${number} of 10`);
  await allSent(page);
  await link(page, 'Leave').click();
  await page.waitForURL('/');
  await page.getByRole('link', { name: 'Quiz', exact: true }).click();
  await expect(page.getByText('Question 4 of 10')).toBeVisible();
  await link(page, 'Start a new round').click();
  await expect(page.getByText('Question 1 of 10')).toBeVisible();
  await expect(link(page, 'Start a new round')).toBeHidden();
});

test('digits and Enter answer every kind of question, and the result leads to the section and the retry', async ({
  page,
}) => {
  const missed = 'redis-quiz-release';
  const ids = ['recall-table-quiz-crash', 'decide-quiz-order', missed, 'three-mistakes-quiz-ttl'];
  await page.goto(`/quiz?seed=1&kind=questions&ask=${ids.join('.')}`);
  for (const id of ids) await answer(page, id, id !== missed);
  await expect(page.getByRole('list', { name: 'By chapter' }).getByRole('listitem')).toContainText([
    'Redis locks and leases 1 of 2 rightAnother client may have your Redis lock by now',
    'No mistakes in: Implementation trade-offs · Common mistakes',
  ]);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await link(page, 'Read: Release and extend').click();
  await expect(page.locator('#release-and-extend')).toBeInViewport();
  await page.goBack();
  // The second retry has the seed and the question of the first.
  for (const isRight of [false, true]) {
    await link(page, 'Retry my miss').click();
    await answer(page, missed, isRight);
  }
  await expect(page.getByRole('heading', { name: '1 of 1 right' })).toBeFocused();
  await expect(page.getByText('Quiz settings')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByText('Question 1 of 10')).toBeVisible();
});

test('on a chapter’s screen, a digit answers the shown question only, and Enter goes on', async ({ page }) => {
  const href = '/lessons/fencing';
  await beginEveningWith(page, {
    kind: 'lesson',
    id: 'fencing',
    title: 'Read',
    name: 'Fencing',
    href,
    passages: ['one-fact-changes'],
  });
  await page.setViewportSize({ width: 1280, height: 1000 });
  await page.goto(href);
  const question = page.locator('#fencing-case-database');
  await expect(page.getByRole('button', { name: pickHint })).toBeVisible();
  await page.keyboard.type(digitsOf('fencing-case-database', true));
  await expect(page.locator('[data-question=answered]')).toHaveCount(1);
  await expect(question.getByText('Right.', { exact: true })).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(question).toBeHidden();
  await expect(page.getByRole('mark')).toHaveText(['Redis', 'etcd']);
});

test('a newcomer’s miss is explained without the network, and a double press answers nothing more', async ({
  page,
  context,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/quiz');
  await expect(chapterChoice(page, 'The essentials')).toBeVisible();
  await hydrated(optionIn(page, 0));
  expect(await (await page.request.get('/api/me')).json()).toMatchObject({ who: null });
  await context.setOffline(true);
  await optionIn(page, 'one heartbeat').dblclick();
  for (const words of ['Wrong.', 'The answer.']) await expect(page.getByText(words, { exact: true })).toBeInViewport();
  expect(await objectionsInBothThemes(page)).toEqual([]);
  // On this screen, an option of the next question takes the place of the button.
  await page.setViewportSize({ width: 390, height: 300 });
  await page.getByRole('button', { name: 'Continue' }).dblclick();
  await expect(page.getByText('Question 2 of 10')).toBeVisible();
  await expect(page.locator('[data-question=open]')).toBeVisible();
});

test('a miss shows the run that breaks and leads to its section, in a round and in its chapter', async ({ page }) => {
  const id = 'bathroom-key-quiz-1';
  for (const address of [`/lessons/redis#${id}`, `/quiz?seed=1&ask=${id}`]) {
    await page.goto(address);
    const picture = page.locator(`#${id} [data-picture]`).getByRole('img');
    await expect(picture).toBeHidden();
    await answerQuiz(page, id, false);
    await expect(picture).toBeVisible();
    await link(page, 'Read that section').click();
    await expect(page.locator(`#${questionById(id).quiz.section}`)).toBeInViewport();
  }
});

test('a verdict does not wait for its picture, and a lost picture leaves no gap', async ({ page }) => {
  const id = 'bathroom-key-quiz-1';
  const held: Route[] = [];
  await page.route(`**${drawnPicturesPath}`, (route) => held.push(route));
  await page.goto(`/quiz?seed=1&ask=${id}`);
  await answerQuiz(page, id, false);
  await expect(page.getByText('Wrong.', { exact: true })).toBeVisible();
  const picture = page.locator('[data-picture]');
  await expect(link(page, 'Open this demo')).toBeVisible();
  await expect(picture.getByRole('img')).toBeHidden();
  await expect.poll(() => held.length).toBe(1);
  await held[0].abort();
  await expect(picture).toBeHidden();
});

test('in the middle of an evening, a quiz works by its keys and shows no second strip', async ({ page }) => {
  await beginEveningWith(page, { kind: 'lesson', id: 'sql', title: 'Read', name: 'SQL', href: '/lessons/sql' });
  const ids = ['redis-quiz-release', 'decide-quiz-order'];
  await page.goto(`/quiz?seed=1&ask=${ids.join('.')}`);
  await expect(page.locator('.session-bar')).toBeVisible();
  await expect(page.getByRole('main').locator('.strip')).toBeHidden();
  for (const id of ids) await answer(page, id, true);
  await expect(page.getByRole('heading', { name: '2 of 2 right' })).toBeFocused();
});
