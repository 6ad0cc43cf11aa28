// How a browser test picks a way, or the words for a template's blank, by role and name.
import type { Locator, Page } from '@playwright/test';
import { byClick, type InputMethod } from '../input-methods.ts';
import { shownText } from './shown-text.ts';

export const pickGroup = (within: Page | Locator): Locator => within.getByRole('list', { name: 'Answers' });

export const offeredPicks = (within: Page | Locator): Locator => pickGroup(within).getByRole('button');

export function pickOption(within: Page | Locator, says: string, press: InputMethod = byClick): Promise<void> {
  const option = pickGroup(within).getByRole('button', { name: shownText(says), exact: true });
  return press(option.page(), option);
}
