// What the browser tests of puzzles read from a puzzle's page, and do on it.
import { expect, type Locator, type Page } from '@playwright/test';
import { breakPuzzleById } from '#content/puzzles/index.ts';
import { compile, replay } from '#lib/lock/index.ts';
import { shortestWin } from '#lib/puzzles/choices.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import type { InputMethod } from './input-methods.ts';
import { hydrated } from './scripts.ts';

export const choices = (page: Page): Locator => page.getByRole('group', { name: 'Your choices' });
export const choice = (page: Page, name: string): Locator => choices(page).getByRole('button', { name, exact: true });

/** Waits until a break puzzle answers to keys. */
export async function listening(page: Page): Promise<void> {
  await hydrated(page.getByRole('button', { name: 'Undo', exact: true }));
}

/** Null if the puzzle holds. */
export function winningLabels({ scenario }: BreakPuzzle): readonly string[] | null {
  const system = compile(scenario);
  return shortestWin(system, replay(system, []))?.map(({ label }) => label) ?? null;
}

/** Solves the break puzzle that is open. */
export async function solvePuzzle(page: Page, press: InputMethod): Promise<void> {
  const labels = winningLabels(breakPuzzleById(new URL(page.url()).pathname.split('/').at(-1)!)!);
  await listening(page);
  for (const label of labels ?? []) await press(page, choice(page, label));
  if (!labels) await press(page, choice(page, 'It holds'));
  await expect(page.locator('[data-report]')).toContainText('Solved', { timeout: 30_000 });
}

/** Every row of the table that describes the picture in words. */
export async function tableOf(page: Page): Promise<readonly string[]> {
  return page.locator('tbody tr').evaluateAll((rows) => rows.map((row) => row.textContent ?? ''));
}
