import { expect, type Locator } from '@playwright/test';

/** On a phone, the control is wide, at the right edge, and in the bar at the bottom. */
export async function expectUnderThumb(control: Locator): Promise<void> {
  const { width, height } = control.page().viewportSize()!;
  const box = (await control.boundingBox())!;
  expect(box.width).toBeGreaterThan(width / 3);
  expect(width - box.x - box.width).toBeLessThan(24);
  expect(height - box.y).toBeLessThan(130);
  await expect(control).toBeInViewport({ ratio: 1 });
}
