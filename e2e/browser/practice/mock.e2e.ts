// A mock interview from the vague prompt to its report.

import { expect, type Page } from '@playwright/test';
import { pairs } from '#content/mock.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { expectFirstScreen, expectNeed, replyToAll, verdict } from '../../support/site/answer-verdict.ts';
import { finishConversation, pressInStep, stepTitle } from '../../support/site/conversation.ts';
import { test } from '../../support/test.ts';
import { expectFieldInSight, expectUnderThumb } from './thumb.fixture.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const button = (page: Page, name: RegExp | string) => page.getByRole('button', { name }).first();
const replies = (page: Page) => page.getByRole('list', { name: 'Your questions' }).getByRole('listitem');

async function ask(page: Page, text: string): Promise<void> {
  const before = await replies(page).count();
  await page.getByRole('textbox', { name: 'Your question' }).fill(text);
  await button(page, /^Ask/).click();
  await expect(replies(page)).toHaveCount(before + 1);
}

async function expectAccessible(page: Page): Promise<void> {
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
}

const booking = questionById('booking')!;
const design = textOfAnswer(booking.answers[0]!);

test('a visitor keeps the drawn case after a reload, and returns to the one that they have begun', async ({ page }) => {
  await page.goto('/practice/mock');
  await expect(page).toHaveURL(/\?case=/);
  const address = page.url();
  const prompt = await heading(page).innerText();
  await page.reload();
  await expect(heading(page)).toHaveText(prompt);
  await hydrated(heading(page));
  await ask(page, 'What exactly goes wrong?');
  await page.goto('/practice/mock');
  await expect(replies(page)).toHaveCount(1);
  await expect(page).toHaveURL(address);
});

test('a mock asks back, and ends with the usual verdict and the facts of its case', async ({ page }) => {
  const errors = collectErrors(page);
  await page.setViewportSize({ width: 390, height: 844 });
  const html = await (await page.goto('/practice/mock?question=booking'))?.text();
  for (const { fact } of pairs.flatMap(({ cases }) => cases)) expect(html).not.toContain(fact);
  await hydrated(heading(page));
  await expectUnderThumb(button(page, /^Ask/));
  await ask(page, 'What exactly is the problem?');
  await ask(page, 'What exactly goes wrong?');
  await page.reload();
  await expect(replies(page).last()).toContainText('Or did you mean something else?');
  await expectAccessible(page);
  await button(page, 'Load').click();
  await expect(replies(page)).toHaveCount(3);
  await ask(page, 'What if two people pick the same seat?');
  await page.getByText('I meant something else').click();
  await button(page, 'The time').click();
  await expect(replies(page)).toHaveCount(5);

  await button(page, 'Give my design').click();
  await page.getByRole('textbox', { name: 'Your design' }).fill(design);
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('region', { name: 'You need these facts' }).getByText(/PostgreSQL/)).toBeInViewport();
  const address = page.url();
  await page.goto('/practice/mock');
  await expect(page).toHaveURL(address);
  await page.getByText('The whole question').click();
  await expect(replies(page)).toHaveCount(5);
  await expectAccessible(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await pressInStep(page, /^Continue/);
  await expectFieldInSight(page);
  await expect(page.getByRole('region', { name: 'You need these facts' })).toContainText('PostgreSQL');

  await finishConversation(page);
  await expect(verdict(page)).toHaveText(/^All five picks were right\./);
  await expectNeed(page, /ask|confirm/);
  await expectFirstScreen(page);
  await replyToAll(page, 'yes');
  await expect(stepTitle(page)).toHaveText('Nearly ready');
  await expectUnderThumb(page.getByRole('link', { name: /^Another mock/ }));
  await page.getByText('Told 2 of 3 key facts').click();
  const untold = page.getByRole('region', { name: 'What else the interviewer knew' });
  await expect(untold.getByRole('term')).toHaveText(['The store (key fact)', 'Regions', 'Failures']);
  await expectAccessible(page);

  await page.getByText('Two more questions').click();
  await expect(page.getByText(/^Now suppose/)).toBeVisible();
  await page.getByRole('link', { name: 'Find the bug' }).click();
  await expect(page).toHaveTitle(/^Find the bug: The concert seat/);
  expect(errors).toEqual([]);
});

/** A voice whose first try fails with this error, or with silence. */
function failingVoice({ error, voices }: { error: string | null; voices: number }): void {
  const spoken: string[] = [];
  let isFirst = true;
  Object.assign(window, { spoken });
  localStorage.setItem('fencepost.read-aloud', 'on');
  speechSynthesis.getVoices = () => Array(voices).fill({});
  speechSynthesis.speak = (utterance) => {
    if (!isFirst) spoken.push(utterance.text);
    if (!isFirst || error) utterance.dispatchEvent(Object.assign(new Event(isFirst ? 'error' : 'start'), { error }));
    isFirst = false;
  };
}

for (const [error, voices, words] of [
  ['not-allowed', 1, 'starts only after a press'],
  ['audio-busy', 1, 'voice failed'],
  ['synthesis-failed', 0, 'has no voice'],
  [null, 0, 'has no voice'],
] as const) {
  test(`reading aloud says why it is mute after ${error ?? 'silence'}`, async ({ page }) => {
    await page.addInitScript(failingVoice, { error, voices });
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/practice/mock');
    await expect(page.getByText(words)).toBeInViewport({ ratio: 1 });
    if (voices === 0) return;
    await page.getByRole('button', { name: 'Read it now' }).click();
    await expect(page.getByText(words)).toBeHidden();
    expect(await page.evaluate('spoken')).toEqual([await page.getByRole('heading', { level: 1 }).innerText()]);
  });
}
