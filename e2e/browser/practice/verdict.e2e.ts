// The verdict on a phone's screen: one thing to fix, a second try, and the learner's Yes or No.
import { expect, type Page } from '@playwright/test';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { wayListsOf } from '#lib/practice/interview/picks.ts';
import { offeredPicks } from '../../support/answers/pick.ts';
import { shownText } from '../../support/answers/shown-text.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { byKeyboard } from '../../support/input-methods.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import {
  expectFirstScreen,
  expectNeed,
  otherPoint,
  replyOnce,
  replyToAll,
  verdict,
  verdictCard,
  verdictTitle,
} from '../../support/site/answer-verdict.ts';
import {
  currentStep,
  finishConversation,
  pickWay,
  pointToPick,
  pressInStep,
  stepTitle,
} from '../../support/site/conversation.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 664 } });

const [choice, renewal, fencing, notRedlock] = rubricOf('which-lock').points;
const checksFirst = fencing.ways.find(({ id }) => id === 'checks-first');
const etcd = 'I’d use etcd, because a wrong bill costs more than a slower lock.';
const lease = 'The lease lasts 30 seconds, and a heartbeat renews it every 10.';
const check = 'The worker checks that it still holds the lock before it writes.';
const token = 'Each write carries a fencing token, and both databases reject a lower one.';
const redlock = 'I’d skip Redlock, because it trusts clocks and has no token.';

const button = (page: Page, name: RegExp | string) => verdict(page).getByRole('button', { name });
const picture = (page: Page) => verdictCard(page).locator('[data-story]');

async function say(page: Page, ...sentences: string[]): Promise<void> {
  await hydrated(page.getByRole('textbox'));
  await page.getByRole('textbox').fill(sentences.join(' '));
  await page.getByRole('button', { name: /^Done/ }).click();
}

async function reload(page: Page): Promise<void> {
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  await page.reload();
  await hydrated(verdictTitle(page));
}

async function answerWithFlawedPick(
  page: Page,
  flawed = checksFirst,
  said = [etcd, lease, check, redlock],
): Promise<void> {
  await page.goto('/practice/which-lock');
  await say(page, ...said);
  await pickOnItsPoint(page, flawed);
}

/** Every other pick is right. */
async function pickOnItsPoint(page: Page, flawed): Promise<void> {
  for (;;) {
    await finishConversation(page, undefined, 'findings');
    if ((await pointToPick(page)).ways.some(({ says }) => says === flawed.says)) break;
    await pickWay(page, 'right');
  }
  await pickWay(page, flawed);
  await finishConversation(page);
}

async function expectFix(page: Page): Promise<void> {
  await expect(verdictTitle(page)).toHaveText(`Now fix ${fencing.topic}.`);
  await expect(verdict(page).getByText('Three of four picks were right.')).toBeInViewport({ ratio: 1 });
  await expect(verdict(page).locator('p', { hasText: 'Three of four' }).locator('.option-mark')).toHaveCount(0);
  await expect(picture(page)).toBeInViewport({ ratio: 1 });
  for (const text of [checksFirst.says, checksFirst.flaw, fencing.advice])
    await expect(verdictCard(page)).toContainText(shownText(text));
  await expectFirstScreen(page);
}

async function expectMended(page: Page): Promise<void> {
  await expect(verdictTitle(page)).toHaveText('You now cover all four parts.');
  await expect(verdictCard(page).locator('mark')).toHaveText(token);
  await expect(verdictCard(page).getByText('With our fix')).toBeVisible();
  await expect(picture(page)).toBeInViewport({ ratio: 1 });
  for (const old of [checksFirst.says, checksFirst.flaw, check, 'To fix'])
    await expect(verdict(page)).not.toContainText(shownText(old), { useInnerText: true });
  await expectFirstScreen(page);
}

test('a flawed pick gets its picture and one sentence, and a second try gets its praise only after a Yes', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await answerWithFlawedPick(page);
  await expectFix(page);
  for (const { label } of [choice, renewal, notRedlock])
    await expect(otherPoint(page, label)).toHaveText(/^[^.]+Right pick$/, { useInnerText: true });
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  const broken = await picture(page).textContent();

  await pressInStep(page, /^Say it again/);
  await say(page, etcd, lease, check, redlock);
  await expect(verdict(page)).toHaveText(/^That try had no new words to check\./);
  await expect(verdictTitle(page)).toHaveText(`Now fix ${fencing.topic}.`);

  await pressInStep(page, /^Say it again/);
  await say(page, etcd, lease, token, redlock);
  await expect(verdictTitle(page)).toHaveText('Did your new answer say this?');
  await expect(verdictCard(page).locator('[data-own-words]')).toHaveText(token);
  await expect(verdict(page)).not.toContainText(/You now cover|with our fix/);
  await expect(picture(page)).toHaveCount(0);
  const traps = verdict(page).getByRole('list', { name: /^It doesn’t count/ });
  await expect(traps.getByRole('listitem').first()).toBeInViewport();
  await expect(traps).toContainText('An atomic Redis counter');
  await replyOnce(page, 'yes');
  await expectNeed(page, 'confirm');
  await expect(verdict(page)).toHaveText(/^Check your new answer 2 of 2/);
  await expect(verdict(page)).not.toContainText('You now cover');
  await expectFirstScreen(page);
  await replyOnce(page, 'yes');
  await expectMended(page);
  await expect(picture(page)).not.toHaveText(broken);
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await reload(page);
  await expectMended(page);
  expect(errors).toEqual([]);
});

test('in an evening, the fix also fits the first screen, and the learner can go on', async ({ page }) => {
  const href = '/practice/which-lock';
  await beginEveningWith(page, { kind: 'answer', id: 'which-lock', title: 'A step', name: 'Answer', href });
  await answerWithFlawedPick(page);
  await expect(page.getByRole('region', { name: 'Tonight' })).toBeInViewport({ ratio: 1 });
  await expectFix(page);
  for (const name of [/^Say it again/, /^Go on/]) await expect(button(page, name)).toBeInViewport({ ratio: 1 });
});

test('Yes and No take a key of their own, keep the focus, outlast a reload, and can be taken back', async ({
  page,
}) => {
  await page.goto('/practice/which-lock');
  await say(page, token, redlock);
  await finishConversation(page);
  const asked = `Did your first answer say ${choice.topic}?`;
  await expect(verdictTitle(page)).toHaveText(asked);
  await expect(verdictTitle(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(verdictTitle(page)).toHaveText(asked);

  await replyOnce(page, 'no', byKeyboard);
  await expect(verdictTitle(page)).toBeFocused();
  await reload(page);
  await expect(verdictTitle(page)).toHaveText(`Now add ${choice.topic}.`);

  // The verdict's heading stays, so the folded line has to keep the focus.
  const line = otherPoint(page, renewal.label);
  await page.keyboard.press('1');
  await byKeyboard(page, line.locator('summary'));
  await expect(line.getByRole('list', { name: 'Answers' }).getByRole('button')).toHaveCount(2);
  for (const [name, status] of [
    ['No', 'To fix'],
    ['I did say it', 'Right pick'],
  ]) {
    await byKeyboard(page, line.getByRole('button', { name, exact: true }));
    await expect(line.locator('summary')).toContainText(status);
    await expect(line.locator('summary')).toBeFocused();
  }

  await verdictTitle(page).focus();
  await byKeyboard(page, verdictCard(page).getByRole('button', { name: 'I did say it' }));
  await expect(verdictTitle(page)).toHaveText(asked);
  for (const next of ['ask', 'confirm']) {
    await replyOnce(page, 'yes', byKeyboard);
    await expectNeed(page, next);
    await expect(verdictTitle(page)).toBeFocused();
  }
  await page.keyboard.press('Enter');
  await expect(verdictCard(page)).toContainText('1 of 2');
  await byKeyboard(page, button(page, 'My other sentences'));
  await expect(verdictCard(page).locator(':focus')).toHaveCount(1);
  await replyToAll(page, 'yes', byKeyboard);
  await expect(verdictTitle(page)).toHaveText('Nearly ready');
  await expect(verdictTitle(page)).toBeFocused();
});

test('a design that was misread is not shown to break while the deciding picks stand', async ({ page }) => {
  const longTtl = renewal.ways.find(({ says }) => says.includes('TTL of an hour'));
  await answerWithFlawedPick(page, longTtl, [
    'I would use a lease in etcd with a fencing token, and both databases reject writes with an older token.',
    'Redlock gives no token and depends on clocks. A long TTL makes sure a frozen worker never overlaps.',
  ]);
  await expect(picture(page)).toBeVisible();
  await page.waitForLoadState('networkidle');
  const guess = verdict(page).getByText('What may break your design');
  await expect(guess).toHaveCount(0);
  const line = otherPoint(page, fencing.label);
  await line.locator('summary').click();
  await line.getByRole('button', { name: 'Change my pick' }).click();
  await pickWay(page, checksFirst);
  await finishConversation(page);
  await expect(guess).toBeVisible();
});

test('a follow-up takes the sentence of the first answer with one press, and its pick is still asked', async ({
  page,
}) => {
  await page.goto('/practice/which-lock');
  await say(page, etcd, lease, check, redlock);
  await currentStep(page).getByRole('button', { name: 'Insert my earlier words' }).click();
  await expect(page.getByRole('textbox')).toHaveValue(etcd);
  await pressInStep(page, /^Reply/);
  await expect(page.getByRole('region', { name: 'You replied' })).toHaveText(etcd);
  await expect(currentStep(page)).toContainText('What kind of answer did you give?');
});

test('a long list takes two steps, and a look into a group counts for nothing', async ({ page }) => {
  const [redis, other] = wayListsOf(choice);
  const options = async () => (await offeredPicks(currentStep(page)).allTextContents()).map(shownText).sort();
  await page.goto('/practice/which-lock');
  await say(page, etcd, lease, token, redlock);
  await finishConversation(page, undefined, 'findings');
  await pressInStep(page, new RegExp(redis.name), byKeyboard);
  await expect(stepTitle(page)).toBeFocused();
  expect(await options()).toEqual(redis.ways.map(({ says }) => shownText(says)).sort());
  await pressInStep(page, /^Back/, byKeyboard);
  expect(await options()).toEqual([redis.name, other.name].sort());
  await finishConversation(page);
  await expect(verdict(page)).toHaveText(/^All four picks were right\./);
});

test('“Something else” gets an answer to compare with, and neither a tick nor a flaw', async ({ page }) => {
  await page.goto('/practice/which-lock');
  await say(page, 'I would use one Redis, because it is simple.', lease, token, redlock);
  await finishConversation(page, undefined, 'findings');
  await pressInStep(page, /^Something else/);
  for (const text of ['We can’t judge that answer', choice.case, choice.advice])
    await expect(currentStep(page).getByText(shownText(text))).toBeInViewport();
  await finishConversation(page);
  await otherPoint(page, choice.label).getByText('Not judged').click();
  await expect(otherPoint(page, choice.label).getByText(shownText(choice.advice))).toBeVisible();
  await otherPoint(page, choice.label).getByRole('button', { name: 'Change my pick' }).click();
  await pickWay(page, 'right');
  await expect(otherPoint(page, choice.label)).toContainText('Your first pick counts');
});

test('a learner whose design is not listed says it again, and checks that part themselves', async ({ page }) => {
  await page.goto('/practice/which-lock');
  await say(page, 'I would use Chubby, which is built on consensus.', lease, token, redlock);
  await finishConversation(page, undefined, 'findings');
  await pressInStep(page, /^Something else/);
  await finishConversation(page);
  await replyToAll(page, 'yes');
  await expect(verdictTitle(page)).toHaveText('Not fully judged');
  await pressInStep(page, /^Say it again/);
  await page.getByText('Show what to say').click();
  await expect(page.getByRole('list', { name: 'What to say' })).toContainText(choice.advice);
  await say(page, etcd, lease, token, redlock);
  await expect(verdictCard(page)).toContainText(choice.advice);
  await expect(verdict(page)).toContainText('Check your new answer 1 of 1');
  await button(page, 'My other sentences').click();
  await offeredPicks(verdictCard(page)).filter({ hasText: redlock }).click();
  await expect(verdictCard(page)).toContainText(`You said My other sentences“${redlock}”`);
  await expect(page.getByRole('list', { name: /^It doesn’t count/ })).toBeInViewport();
  await expect(button(page, 'No, not quite')).toBeVisible();
  await button(page, 'My other sentences').click();
  await offeredPicks(verdictCard(page)).filter({ hasText: etcd }).click();
  await replyToAll(page, 'yes');
  await expect(verdict(page)).toContainText('By your own check');
  await expect(verdict(page).getByText('Nearly ready.')).toBeInViewport({ ratio: 1 });
});

test('a second try with an unjudged part gets no banner, reads alike in Practice, and a new answer settles it', async ({
  page,
}) => {
  await page.goto('/practice/which-lock');
  await say(page, 'I would use a lock file.', lease, check, redlock);
  await finishConversation(page, undefined, 'findings');
  await pressInStep(page, /^Something else/);
  await pickOnItsPoint(page, checksFirst);
  await pressInStep(page, /^Say it again/);
  await say(page, 'I would use a lock file.', lease, token, redlock);
  await expectNeed(page, 'ask');
  while (await button(page, /^(No, not quite|I left it out)/).isVisible())
    await replyOnce(page, (await verdictCard(page).innerText()).includes(choice.advice) ? 'no' : 'yes');
  await expect(verdictTitle(page)).toHaveText('Not fully judged');
  await expect(verdictCard(page)).toContainText(choice.advice);
  await expect(verdict(page)).not.toContainText('You now cover');
  await expect(otherPoint(page, choice.label)).toContainText('Not judged');
  await page.getByRole('link', { name: /^Back to Practice/ }).click();
  const row = page.getByRole('listitem').filter({ hasText: 'Choose a lock, and say why not Redlock' }).last();
  await expect(row).toContainText('Not fully judged');
  await page.goBack();
  await button(page, /^New answer/).click();
  await say(page, etcd, lease, token, redlock);
  await finishConversation(page);
  await replyToAll(page, 'yes');
  await expect(verdictTitle(page)).toHaveText('Nearly ready');
});
