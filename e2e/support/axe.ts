// Finds accessibility problems with axe. A page gets axe once, however often it is checked.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import type axe from 'axe-core';
import { forget, markNewStyles } from './distinct-styles.ts';

const root = path.resolve(import.meta.dirname, '../..');
const script = readFileSync(path.join(root, 'node_modules', 'axe-core', 'axe.min.js'), 'utf8');

type Options = {
  /** Checks only the part of the page with this CSS selector. */
  readonly within?: string;
};

const colourRules = ['color-contrast', 'link-in-text-block'];

/** Each broken rule, with the first elements that break it. */
async function run(page: Page, within: string, rules: axe.RunOptions): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(script);
  // No rule that we use needs the style sheets, which axe would load and read again.
  const options: axe.RunOptions = { ...rules, preload: false, elementRef: true };
  const { broken, covered } = await page.evaluate(
    async ({ within, options }) => {
      const { axe: inPage } = globalThis as unknown as { axe: typeof axe };
      inPage.configure({
        rules: [
          { id: 'color-contrast', selector: '[data-text]' },
          { id: 'link-in-text-block', selector: '[data-link]' },
        ],
      });
      const { violations, incomplete } = await inPage.run(within, {
        ...options,
        resultTypes: ['violations', 'incomplete'],
      });
      return {
        broken: violations.map(
          ({ id, nodes }) =>
            `${id}: ${nodes
              .slice(0, 3)
              .map(({ html }) => html)
              .join(' | ')}`,
        ),
        covered: incomplete
          .flatMap(({ nodes }) => nodes)
          .filter(({ any }) => any.some(({ data }) => ['bgOverlap', 'pseudoContent'].includes(data?.messageKey)))
          .map(({ element }) => element?.getAttribute('data-text') ?? ''),
      };
    },
    { within, options },
  );
  for (const style of covered) forget(style);
  return broken;
}

/** Finds what axe objects to in the current theme; empty if nothing. */
export async function objections(page: Page, { within = ':root' }: Options = {}): Promise<readonly string[]> {
  // After a navigation, the title arrives later than the page.
  if (within === ':root') await expect(page).toHaveTitle(/./);
  await markNewStyles(page, within);
  // Axe checks the size of buttons and links only on request.
  return run(page, within, { rules: { 'target-size': { enabled: true } } });
}

/** Checks the light theme, then the dark one, where only colours can differ. */
export async function objectionsInBothThemes(page: Page, options: Options = {}): Promise<readonly string[]> {
  const { within = ':root' } = options;
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
  const light = await objections(page, options);
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  const dark = (await markNewStyles(page, within)) > 0 ? await run(page, within, { runOnly: colourRules }) : [];
  return [...light.map((objection) => `light: ${objection}`), ...dark.map((objection) => `dark: ${objection}`)];
}
