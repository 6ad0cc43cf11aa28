// “Five locks, one fault” on a small phone.
import { expect } from '@playwright/test';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { liveDemoOn, misplacedIn } from '../../support/live-demo.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

test('in an evening, the keyboard strikes five locks and opens a row within the screen, and a table keeps the results', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const step = { kind: 'lesson', id: 'trade-offs', title: 'Read', name: 'Trade-offs', href: '/lessons/trade-offs' };
  await beginEveningWith(page, { ...step, passages: ['five-locks-one-fault'] });
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/lessons/trade-offs#demo');
  const { demo, heading, sentence, time, button, toggle } = liveDemoOn(page);
  const row = (name) => demo.getByRole('button', { name: new RegExp(`^${name}`) });
  await hydrated(time);
  await expect(sentence).toContainText('On a good day');
  const { height } = await demo.boundingBox();
  const results = demo.getByRole('table', { name: 'Results so far' }).getByRole('row');
  await button('Kill a server').press('Enter');
  await expect(heading).toHaveText('A server dies at 6 s.');
  await button('Freeze A').press('Enter');
  await expect(heading).toHaveText('A freezes at 8 s.');
  await expect(results).toContainText([/^Freeze A\?{5}/, /^Kill a server€20 lost/]);
  await expect(button('Share')).toBeVisible();
  await time.press('End');
  await expect(heading).toHaveText('Four locks lose money. Do tokens help?');
  await expect(row('etcd')).toHaveAccessibleName(/€120\. €50 erased/);
  await toggle('The store checks fencing tokens').press('Space');
  await expect(row('etcd')).toHaveAccessibleName(/€150\. €170 after a retry/);
  await expect(demo.getByRole('listitem').last()).toContainText('Redlock has no token');
  expect(await misplacedIn(demo)).toEqual([]);
  expect(await objectionsInBothThemes(page, { within: '#demo' })).toEqual([]);

  const box = await demo.boundingBox();
  expect(box.height).toBe(height);
  await expect(results).toContainText([/^Freeze A€50 lost/, /with tokenssafe€50 lost/, /^Kill a server€20 lost/]);
  const assumed = await demo.getByText(/holds the data itself.*INCR/).boundingBox();
  expect(assumed.y + assumed.height).toBeLessThanOrEqual((await page.locator('[data-bottom-bar]').boundingBox()).y);
  await row('Redlock').press('Enter');
  await expect(sentence).toContainText('the store has nothing to check');
  expect(await demo.boundingBox()).toEqual(box);
  expect(await misplacedIn(demo)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(heading).toHaveText('One lock loses money. Open its row.');
  await expect(row('Redlock')).toBeFocused();
  await button('Results').press('Enter');
  await expect(results.last()).toBeInViewport();
  expect(errors).toEqual([]);
});
