import type { Locator, Page } from '@playwright/test';

/** The rows of the list in Lessons, or those with this text. */
export const chapterRows = (page: Page, hasText = ''): Locator =>
  page.getByRole('list', { name: 'Chapters' }).locator('> li', { hasText });
