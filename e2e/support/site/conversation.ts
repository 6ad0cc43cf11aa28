// Goes through the conversation that follows an answer in the learner's own words.

import { expect, type Locator, type Page } from '@playwright/test';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { wayListsOf } from '#lib/practice/interview/picks.ts';
import type { Point, Way } from '#lib/practice/rubric.ts';
import { offeredWays } from '#lib/practice/template/options.ts';
import { offeredPicks, pickOption } from '../answers/pick.ts';
import { shownText } from '../answers/shown-text.ts';
import { byClick, type InputMethod } from '../input-methods.ts';
import { hydrated } from '../scripts.ts';
import { verdict } from './answer-verdict.ts';

export const currentStep = (page: Page): Locator => page.locator('[data-stage] [data-current]');
export const stepTitle = (page: Page): Locator => currentStep(page).getByRole('heading').first();

async function leaveStepBy(page: Page, button: Locator, press: InputMethod): Promise<void> {
  await hydrated(button);
  const step = await currentStep(page).elementHandle();
  await press(page, button);
  await step.waitForElementState('hidden');
}

/** Presses a button of the current step, and waits for the next step. */
export const pressInStep = (page: Page, name: RegExp, press: InputMethod = byClick): Promise<void> =>
  leaveStepBy(page, currentStep(page).getByRole('button', { name }).first(), press);

const ways = (page: Page): Locator => offeredPicks(currentStep(page));

/** A mock's page does not name its question, so the point is known by its first options. */
export async function pointToPick(page: Page): Promise<Point> {
  await hydrated(ways(page).first());
  const texts = (await ways(page).allTextContents()).map(shownText).sort().join();
  const title = shownText(await stepTitle(page).innerText());
  const optionsOf = (point: Point): string[] =>
    point.groups ? Object.keys(point.groups) : offeredWays(point).map(({ says }) => says);
  return allQuestions()
    .flatMap(({ points }) => points)
    .find((point) => shownText(point.ask) === title && optionsOf(point).map(shownText).sort().join() === texts)!;
}

/** Picks this way, or the first of this kind. */
export async function pickWay(
  page: Page,
  wanted: 'right' | 'flawed' | Way,
  press: InputMethod = byClick,
): Promise<Way> {
  const point = await pointToPick(page);
  const way =
    typeof wanted === 'string' ? offeredWays(point).find(({ flaw }) => !flaw === (wanted === 'right'))! : wanted;
  const { name } = wayListsOf(point).find((list) => list.ways.some(({ id }) => id === way.id))!;
  for (const text of name ? [name, way.says] : [way.says])
    await pickOption(currentStep(page), text, (_, option) => leaveStepBy(page, option, press));
  return way;
}

/** Replies aloud and picks right ways, up to the verdict or, for `findings`, up to the next pick. */
export async function finishConversation(page: Page, press: InputMethod = byClick, until = 'end'): Promise<void> {
  const onward = /^(I said it aloud|Continue)/;
  for (;;) {
    await hydrated(
      verdict(page)
        .or(ways(page))
        .or(currentStep(page).getByRole('button', { name: onward }))
        .first(),
    );
    // A verdict can offer the learner's own sentences as picks.
    const isPicking = (await ways(page).count()) > 0;
    if ((await verdict(page).isVisible()) || (isPicking && until === 'findings')) break;
    await (isPicking ? pickWay(page, 'right', press) : pressInStep(page, onward, press));
  }
  await expect(page.locator('[data-saved=true]')).toBeVisible();
}

/** Writes a reply to the question on the screen, and waits for the next step. */
export async function writeReply(page: Page, text: string): Promise<void> {
  const field = currentStep(page).getByRole('textbox');
  await hydrated(field);
  await field.fill(text);
  await pressInStep(page, /^Reply/);
}
