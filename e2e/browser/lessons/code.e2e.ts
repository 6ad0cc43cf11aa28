// Code in a lesson is coloured, fits a phone, and can be copied, also over plain HTTP.

import { expect } from '@playwright/test';
import { hydrated } from '../../support/scripts.ts';
import { address, insecureHost } from '../../support/settings.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

test('code is readable on a phone and on paper, and a tap copies it', async ({ page }) => {
  const block = page.locator('[data-code]', { hasText: "redis.call('DEL'" });
  const code = block.locator('pre');
  const button = block.getByRole('button');
  const clipboard = async () => {
    await page.evaluate(() => document.body.appendChild(document.createElement('textarea')).focus());
    await page.keyboard.press('ControlOrMeta+V');
    return (await page.locator('body > textarea').inputValue()).trimEnd();
  };
  const copies = async (one: typeof block) => {
    await hydrated(one.getByRole('button'));
    await one.getByRole('button').tap();
    await expect(one.getByRole('button')).toHaveAccessibleName('Copied code');
    expect(await clipboard()).toBe((await one.locator('pre').textContent())?.trimEnd());
  };

  await page.goto(`${address.replace('localhost', insecureHost)}/lessons/redis-client`);
  expect(await page.evaluate(() => navigator.clipboard)).toBeUndefined();
  await copies(page.locator('[data-code]', { hasText: 'function withLock' }));
  await page.goto('/lessons/redis');
  await copies(block);

  const target = (await button.boundingBox())!;
  const text = (await code.boundingBox())!;
  expect(Math.min(target.width, target.height)).toBeGreaterThanOrEqual(44);
  expect(target.y + target.height).toBeLessThanOrEqual(text.y + 0.5);
  const tooWide = (all: Element[]) => all.filter((one) => one.scrollWidth > one.clientWidth).length;
  expect(await page.locator('pre').evaluateAll(tooWide)).toBe(0);

  const keyword = code.getByText('then', { exact: true });
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(keyword).toHaveCSS('color', 'rgb(128, 182, 240)');
  await page.emulateMedia({ media: 'print' });
  await expect(keyword).toHaveCSS('color', 'rgb(29, 95, 168)');
  await expect(button).toBeHidden();
});
