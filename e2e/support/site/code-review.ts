// Reviews the code of an exercise.
import { expect, type Locator, type Page } from '@playwright/test';
import { allExercises } from '#content/puzzles/exercises.ts';
import { statementAt } from '#lib/code/statements.ts';
import type { AnyExercise } from '#lib/practice/code/kinds.ts';
import { optionIn } from '../answers/question.ts';
import { byTouch, type InputMethod } from '../input-methods.ts';
import { hydrated } from '../scripts.ts';

/** The Tab key reaches only one radio button of a group, so without a thumb the test picks it directly. */
const pick = (page: Page, press: InputMethod, radio: Locator): Promise<void> =>
  press === byTouch ? byTouch(page, radio) : radio.press(' ');

/** Predicts what breaks, after the right statement or after “Nothing is wrong”. Ends when the attack shows. */
export async function reviewCode(page: Page, press: InputMethod, findsBug: boolean): Promise<AnyExercise> {
  const button = (name: RegExp): Locator => page.getByRole('button', { name });
  await hydrated(button(/^Nothing is wrong/));
  const exercise = allExercises.find(({ id }) => new URL(page.url()).pathname.endsWith(`/${id}`))!;
  const { lines, options } = exercise.review!;
  const line = findsBug && lines[0] && statementAt(exercise.source, lines[0])[0];
  if (line) await pick(page, press, page.locator(`input[name=line][value="${line}"]`));
  await press(page, button(line ? /^This one is wrong/ : /^Nothing is wrong/));
  await press(page, optionIn(page, options.find(({ isRight }) => isRight)!.text));

  await press(page, button(/^(See the test|Pick the order)/));
  await expect(page.getByRole('heading', { level: 1 })).not.toHaveText(/^(What breaks|The test)/, {
    timeout: 30_000,
  });
  return exercise;
}
