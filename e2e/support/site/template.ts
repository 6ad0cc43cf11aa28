// Fills the template as a learner would, with or without script.
import { expect, type Locator, type Page } from '@playwright/test';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { choicesOfQuery } from '#lib/practice/template/address.ts';
import { fillingOf } from '#lib/practice/template/template.ts';
import { blanksIn } from '#lib/practice/template/whole-answer.ts';
import { pickOption } from '../answers/pick.ts';

export const verdictOn = (page: Page): Locator => page.getByRole('region', { name: 'Verdict' });

export const goOn = (page: Page): Promise<void> =>
  page.locator('#step').getByRole('button', { name: 'Continue' }).click();

/** Picks the right words for the blanks that the address leaves open: `from` one blank `until` before another. */
export async function fillTemplate(page: Page, questionId: string, { from = 'lock', until = '' } = {}): Promise<void> {
  const template = templateOf(questionById(questionId)!, 'senior');
  const { asked } = fillingOf(template, choicesOfQuery(new URL(page.url()).search));
  for (const { blank, isFilled } of asked.slice(asked.findIndex((one) => one.blank.name === from))) {
    if (blank.name === until) return;
    if (isFilled) continue;
    await pickOption(page, blank.right.says);
    await goOn(page);
  }
}

/** Picks the flawed option with this id in the open blank, whose name is given. */
export function pickFlawed(page: Page, questionId: string, name: string, id: string): Promise<void> {
  const { wrong } = blanksIn(questionById(questionId)!.answers[0]!).find((blank) => blank.name === name)!;
  return pickOption(page, wrong.find((option) => option.id === id)!.says);
}

export async function passTemplate(page: Page, questionId: string): Promise<void> {
  await fillTemplate(page, questionId);
  await expect(verdictOn(page)).toContainText(/^(\d+) of \1 right/);
}
