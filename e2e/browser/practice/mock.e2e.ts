// A mock interview from the vague prompt to its report.
import { expect, type Page } from '@playwright/test';
import { pairs } from '#content/mock.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { strongAnswer } from '#lib/node/course/practice/strong-answer.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { reviewCode } from '../../support/site/code-review.ts';
import { replyToProbes } from '../../support/site/probes.ts';
import { test } from '../../support/test.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const button = (page: Page, name: RegExp | string) => page.getByRole('button', { name }).first();
const replies = (page: Page) => page.getByRole('list', { name: 'Your questions' }).getByRole('listitem');

async function ask(page: Page, text: string): Promise<void> {
  const before = await replies(page).count();
  await page.getByRole('textbox', { name: 'Your question' }).fill(text);
  await button(page, /^Ask/).click();
  await expect(replies(page)).toHaveCount(before + 1);
}

async function expectScreen(page: Page, title: RegExp | string): Promise<void> {
  await expect(heading(page)).toContainText(title);
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
}

const booking = questionById('booking')!;
const design = strongAnswer(booking).join('\n');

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

test('a mock reveals only what is asked, and a strong design without the facts is no more than mid-level', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page.setViewportSize({ width: 390, height: 844 });
  const html = await (await page.goto('/practice/mock?question=booking'))?.text();
  for (const { fact } of pairs.flatMap(({ cases }) => cases)) expect(html).not.toContain(fact);
  await hydrated(heading(page));
  await expectUnderThumb(button(page, /^Ask/));
  await ask(page, 'What if two people pick the same seat?');
  await ask(page, 'Nice weather today.');
  await expect(page.getByText('That counts as a hint')).toBeVisible();
  await ask(page, 'What is the budget?');
  await page.reload();
  await expect(replies(page).last()).toContainText('Assume what you like');
  await expectScreen(page, '?');
  await button(page, 'Regions').click();
  await expect(replies(page)).toHaveCount(4);
  await expect(replies(page).last()).not.toContainText('hint');

  await button(page, 'Give my design').click();
  await page.getByRole('textbox', { name: 'Your design' }).fill(design);
  await page.keyboard.press('Control+Enter');
  await expectScreen(page, 'What you did not ask');
  const address = page.url();
  await page.goto('/practice/mock');
  await expect(page).toHaveURL(address);
  await hydrated(heading(page));

  await button(page, /^Next question/).click();
  await expectScreen(page, 'Now suppose');
  await expectUnderThumb(button(page, /^Check/));
  await button(page, /^Check/).click();
  await expect(page.getByText('Pick an answer first.')).toBeVisible();
  await page.getByRole('group', { name: 'Which design fits now?' }).getByRole('radio').first().check();
  await button(page, /^Check/).click();
  await expect(page.getByText(/^(Right|Wrong), your answer/)).toBeVisible();
  await button(page, /^Back to my design/).click();
  await replyToProbes(page, (_, reply) => reply.click());
  await expect(button(page, /^Last question/)).toBeVisible();
  await button(page, /^Last question/).click();
  await expect(page.getByText('Which line is wrong')).toBeVisible();
  await expect(heading(page)).toBeFocused();
  await page.reload();
  await expectScreen(page, /^The /);
  // The database decides a booking, so the code is SQL, which needs no interpreter.
  await reviewCode(page, (_, target) => target.click(), false);
  await expect(page.locator('[data-session=A]')).toBeInViewport({ ratio: 1 });
  await page.locator('[data-session=A]').click();
  await expect(page.getByRole('log', { name: 'Statements' })).toContainText('SELECT');
  expect(requested.filter((url) => url.includes('/code-tools/'))).toEqual([]);
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  await page.reload();
  await button(page, /^Show my result/).click();
  await expectScreen(page, 'Level reached: mid-level');
  await expect(page.getByText(/^Senior level needs every key fact/)).toBeVisible();
  await expect(page.getByRole('region', { name: 'Fix first' })).toContainText('Ask before you design');
  await expect(page.locator('[data-verdict]')).toContainText(
    /you asked about it.*Your design held.*Missed the wrong line.*Twin caseHad /,
  );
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
