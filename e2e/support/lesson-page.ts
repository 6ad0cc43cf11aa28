// What tests do on a lesson's page.
import type { Page } from '@playwright/test';

export async function openFolds(page: Page): Promise<void> {
  await page.locator('.fold').evaluateAll((folds) => {
    for (const fold of folds) fold.setAttribute('open', '');
  });
}
