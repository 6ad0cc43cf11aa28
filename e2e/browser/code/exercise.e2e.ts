// An exercise from the first pick to the pass: by keyboard, on a phone, and on a slow network.
import { expect, type Locator, type Page } from '@playwright/test';
import { exercises } from '#content/exercises/index.ts';
import { allPuzzles, puzzlePlaceOf } from '#content/puzzles/list.ts';
import { answerQuestion, optionIn } from '../../support/answers/question.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { barButton, caption, moment, momentOf } from '../../support/demo-page.ts';
import { byKeyboard } from '../../support/input-methods.ts';
import { collectErrors, holdScripts, hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';
import { button, editor, expectNoSidewaysScroll, heading, line, option, phone, write } from './code-page.fixture.ts';

const first = exercises[0]!;
const sound = exercises.find(({ review }) => review?.lines.length === 0)!;
const wrongLine = first.review!.lines[0]!;
const prediction = (isRight: boolean, { review } = first): string =>
  review!.options.find((one) => one.isRight === isRight)!.text;
const repair = (isRight: boolean) => first.repairs.find((one) => one.isRight === isRight)!;

async function chooseByArrows(page: Page, radio: Locator): Promise<void> {
  await page.keyboard.press('Tab');
  for (let presses = 0; presses < 30 && !(await radio.isChecked()); presses += 1)
    await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
}

test('by keyboard: pick the line, see the run, type the repair, pass', async ({ page }) => {
  const errors = collectErrors(page);
  await page.goto('/demos/puzzles');
  await byKeyboard(page, page.getByRole('link', { name: first.title }));
  await hydrated(line(page, wrongLine));
  await page.getByRole('link', { name: 'Leave' }).focus();
  await chooseByArrows(page, line(page, wrongLine));
  await expect(heading(page)).toBeFocused();
  await byKeyboard(page, optionIn(page, prediction(true)));
  await expect(page.locator('[data-feedback]')).toBeFocused();
  await expect(page.locator('[data-feedback]')).toContainText('Right statement');
  await page.keyboard.press('Enter');

  await expect(caption(page)).toHaveAttribute('data-said', 'broken');
  const last = await momentOf(page);
  for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowRight']) await page.keyboard.press(key);
  await expect(moment(page)).toHaveValue(`${last - 1}`);
  await byKeyboard(page, button(page, 'Mend it'));

  await expect(editor(page)).toBeVisible();
  await expect(heading(page)).toBeFocused();
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press('Tab');
  await expect(editor(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(`// Mine\n${repair(true).source}`);
  await page.keyboard.press('Tab');
  await expect(button(page, 'Test it')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(heading(page)).toHaveText(/^Passed/);
  await expect(page.locator('[data-bounds]')).toContainText('clients');
  await page.keyboard.press('Enter');
  await expect(heading(page)).toHaveText(allPuzzles[puzzlePlaceOf(first.id).number]!.title);
  await byKeyboard(page, page.getByRole('link', { name: 'Leave' }));
  await expect(page.getByText(`1 of ${allPuzzles.length} solved`)).toBeVisible();
  expect(errors).toEqual([]);
});

test.describe('on a phone', () => {
  test.use(phone);

  async function look(page: Page): Promise<void> {
    expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
    await expectNoSidewaysScroll(page);
  }

  test('by taps: a miss is called a miss, a wrong repair breaks, and a right one passes', async ({ page }) => {
    await page.goto(`/practice/code/${first.id}`);
    await hydrated(line(page, 1));
    await expect(line(page, wrongLine)).toBeInViewport({ ratio: 1 });
    expect((await line(page, wrongLine).locator('..').boundingBox())?.height).toBeGreaterThanOrEqual(44);
    await line(page, 1).tap();
    await look(page);
    await button(page, 'This one is wrong').tap();
    await optionIn(page, prediction(false)).tap();
    await expect(page.locator('[data-feedback]')).toContainText(/Wrong statement.*back in your cards/);
    await expect(page.locator(':is([data-feedback], [aria-current]) [data-mark=tick]')).toHaveCount(0);
    await expect(page.locator(`[data-quoted="${wrongLine}"]`)).toBeInViewport();
    await look(page);
    await button(page, 'See the test').tap();

    const next = barButton(page, 'Next');
    await moment(page).press('Home');
    const place = await next.boundingBox();
    let marked = 0;
    while ((await next.getAttribute('aria-disabled')) === 'false') {
      await next.tap();
      await expect(caption(page)).toBeInViewport({ ratio: 1 });
      for (const row of await page.locator('[data-marked]').all()) {
        await expect(row).toBeInViewport();
        marked += 1;
      }
    }
    expect(marked).toBeGreaterThan(1);
    expect(await next.boundingBox()).toEqual(place);
    await look(page);

    await button(page, 'Mend it').tap();
    await expect(page.locator('.cm-line').nth(6)).toBeInViewport();
    await option(page, repair(false).label).tap();
    await expect(page.locator('[data-mark=changed]').last()).toBeInViewport();
    await expect(option(page, repair(true).label)).toBeInViewport();
    await expect(editor(page)).toHaveCSS('font-size', '16px');
    await expect(editor(page)).toHaveAttribute('autocorrect', 'off');
    await look(page);
    await button(page, 'Test it').tap();
    await button(page, 'Mend it').tap();
    await expect(button(page, 'See the demo')).toBeVisible();
    await option(page, repair(true).label).tap();
    await expect(button(page, 'See the demo')).toBeHidden();
    await button(page, 'Test it').tap();
    await expect(heading(page)).toHaveText(/^Passed/);
    await look(page);
  });
});

test('a program that is right passes only by a right review', async ({ page }) => {
  async function review(isRight: boolean, words: RegExp): Promise<void> {
    await button(page, 'Nothing is wrong').click();
    await answerQuestion(page, prediction(isRight, sound));
    await expect(page.locator('[data-feedback]')).toContainText(words);
    await expect(page.locator('[data-feedback] [data-mark=tick]')).toHaveCount(Number(isRight));
    await button(page, 'See the test').click();
    await expect(heading(page)).toHaveText('Nothing broke');
  }
  await page.goto(`/practice/code/${sound.id}#mend`);
  await button(page, 'Test it').click();
  await expect(heading(page)).toHaveText('Nothing broke');
  await button(page, 'Review it again').click();
  await review(false, /^Wrong/);
  await page.getByRole('link', { name: 'Leave' }).click();
  await expect(page.getByRole('link', { name: sound.title })).toContainText('Started');
  await page.getByRole('link', { name: sound.title }).click();
  await review(true, /^Right: this code has no bug/);
  await expect(page.getByRole('link', { name: 'Next puzzle' })).toBeVisible();
  await page.getByRole('link', { name: 'Leave' }).click();
  await expect(page.getByRole('link', { name: sound.title })).toContainText('Solved after a miss');
});

test('Back and a reload return to the screen that was left', async ({ page }) => {
  await page.goto(`/practice/code/${first.id}`);
  await line(page, wrongLine).check();
  await button(page, /^(Pick a statement|This one)/).click();
  await answerQuestion(page, prediction(true));
  await page.getByRole('link', { name: 'Read about this' }).click();
  await page.waitForURL(/lessons/);
  await page.goBack();
  await button(page, 'See the test').click();
  await page.reload();
  await expect(caption(page)).toBeVisible();
  await page.goBack();
  await expect(page.locator('[data-feedback]')).toContainText('Right statement');
  await page.goBack();
  await expect(heading(page)).toHaveText('Which statement is wrong, if any?');
});

test('on a slow network, a line can be picked before any script, and code typed before the editor', async ({
  page,
}) => {
  const releaseScripts = await holdScripts(page);
  let releaseTools = (): void => {};
  const toolsReleased = new Promise<void>((resolve) => {
    releaseTools = resolve;
  });
  await page.route('**/code-tools/*', (route) => toolsReleased.then(() => route.continue()));
  await page.goto(`/practice/code/${first.id}`, { waitUntil: 'commit' });
  await expect(page.getByText('withLock')).toBeVisible();
  await line(page, wrongLine).check();
  await button(page, 'Pick a statement').click();
  releaseScripts();
  await expect(page.getByText(`You picked line ${wrongLine}.`)).toBeVisible();
  await answerQuestion(page, prediction(true));
  await button(page, 'See the test').click();
  await button(page, 'Edit the code').click();

  await page.locator('textarea').fill(`${repair(true).source}// Before`);
  releaseTools();
  await expect(editor(page)).toBeFocused();
  await page.keyboard.type(' and after');
  await expect(editor(page)).toContainText('// Before and after');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(heading(page)).toHaveText(/^Passed/);
});

test('a reload returns to the draft, and an edited repair is kept beside it', async ({ page }) => {
  await page.goto(`/practice/code/${first.id}#mend`);
  await write(page, '// My own idea');
  await option(page, repair(false).label).check();
  await expect(editor(page)).toContainText('withLock');
  await write(page, '// Another');
  await page.reload();
  await expect(editor(page)).toHaveText('// Another');
  await button(page, 'Switch to it').click();
  await expect(editor(page)).toHaveText('// My own idea');
  await page.reload();
  await expect(editor(page)).toHaveText('// My own idea');
  await expect(page.getByRole('group', { name: 'Another draft' })).toContainText('// Another');
});
