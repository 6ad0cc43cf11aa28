// Checks that a verdict is shown in all three ways: word, mark and colour.
import { expect, type Locator } from '@playwright/test';

export async function expectVerdict(verdict: Locator, is: 'right' | 'wrong') {
  await expect(verdict).toContainText(is, { ignoreCase: true });
  // An option has its mark beside its words.
  const marked = verdict.locator('xpath=ancestor-or-self::*[self::li or self::b][.//*[@data-mark]][1]');
  await expect(marked.locator(`[data-mark=${is === 'right' ? 'tick' : 'cross'}]:visible`)).toBeVisible();
  // A canvas gives red and green, whatever colour space the theme uses.
  const [red = 0, green = 0] = await verdict.evaluate((element) => {
    const canvas = document.createElement('canvas').getContext('2d')!;
    canvas.fillStyle = getComputedStyle(element).color;
    canvas.fillRect(0, 0, 1, 1);
    return [...canvas.getImageData(0, 0, 1, 1).data];
  });
  expect(is === 'right' ? green - red : red - green, `the colour of “${is}”`).toBeGreaterThan(30);
}
