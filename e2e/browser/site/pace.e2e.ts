// All browser tests rely on this pace, and only a quick machine would show that it is lost.
import { expect } from '@playwright/test';
import { test } from '../../support/test.ts';

test.use({ hasTouch: true });

test('in every page of a test, presses are a second apart, except in a double click', async ({ page, browser }) => {
  const withClock = await browser.newPage();
  await withClock.clock.install();
  for (const one of [page, withClock]) {
    await one.goto(`data:text/html,<button onclick="this.value += [event.timeStamp, event.detail] + ' '">Go</button>`);
    const button = one.getByRole('button');
    for (const _ of [1, 2]) await button.press('Enter');
    for (const _ of [1, 2]) await button.click();
    await button.dblclick();
    const cdp = await one.context().newCDPSession(one);
    const timestamp = Date.now() / 1_000;
    for (const at of [timestamp, timestamp + 0.1]) {
      await cdp.send('Input.dispatchTouchEvent', {
        type: 'touchStart',
        touchPoints: [{ x: 20, y: 20 }],
        timestamp: at,
      });
      await cdp.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp: at });
    }
    await expect(button).toHaveAttribute('value', '1000,0 2000,0 3000,1 4000,1 5000,1 5000,2 6000,1 7000,1 ');
  }
});
