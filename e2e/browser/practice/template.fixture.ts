// Fills the template as a learner would, with or without script.
import { expect, type Locator, type Page } from '@playwright/test';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { choicesOfQuery } from '#lib/practice/template/address.ts';
import { blanksOf, choicesIn, completed } from '#lib/practice/template/blanks.ts';
import type { TemplateChoices } from '#lib/practice/template/template.ts';

export const optionOf = (page: Page, blank: string, id: string): Locator =>
  page.locator(`button[name="${blank}"][value="${id}"]`);
export const verdictOn = (page: Page): Locator => page.getByRole('region', { name: 'Verdict' });

/** Fills the blanks that the address leaves open: as in `choices`, and otherwise rightly. */
export async function fillTemplate(page: Page, questionId: string, choices: TemplateChoices = {}): Promise<void> {
  const template = templateOf(questionById(questionId)!, 'senior');
  const given = choicesIn(blanksOf(template, choicesOfQuery(new URL(page.url()).search)));
  for (const { name, chosen } of completed(template, { ...given, ...choices })) {
    if (given[name] !== chosen!.id) await optionOf(page, name, chosen!.id).click();
  }
}

export async function passTemplate(page: Page, questionId: string): Promise<void> {
  await fillTemplate(page, questionId);
  await page.getByRole('button', { name: 'Check my answer' }).click();
  await expect(verdictOn(page)).toContainText(/All \w+ points for a senior/);
}
