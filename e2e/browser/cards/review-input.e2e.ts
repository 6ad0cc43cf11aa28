// A review does what the learner meant: after a double press, and on any keyboard.

import { type CDPSession, expect, type Locator, type Page } from '@playwright/test';
import { drillById } from '#content/drills.ts';
import { tonightKey } from '#lib/browser/storage/evening-script.ts';
import { drillAddress } from '#lib/quiz/address.ts';
import { sumOf } from '#lib/quiz/drill.ts';
import { dayMs } from '#lib/time.ts';
import { cardButton, cardGrades, expectLeft } from '../../support/answers/card.ts';
import { checkButton } from '../../support/answers/question.ts';
import { stopPace } from '../../support/pace.ts';
import { hydrated } from '../../support/scripts.ts';
import { openReviewOf } from '../../support/site/seeded-review.fixture.ts';
import { shiftClock } from '../../support/site/stored-work.fixture.ts';
import { test } from '../../support/test.ts';
import { expectVerdict } from '../../support/verdict.ts';

const button = (page: Page, name: RegExp): Locator => page.getByRole('button', { name });

/** Presses `target` once for each wait in ms, always at the same place: this share of its width. */
type Press = (target: Locator, waits: readonly number[], share?: number) => Promise<void>;

/** Its events carry their own times, so the gaps are exact on a busy machine and nothing has to wait. */
async function handOf(page: Page, hasTouch: boolean): Promise<Press> {
  const cdp = await page.context().newCDPSession(page);
  await stopPace(page);
  let timestamp = Date.now() / 1_000;
  return async (target, waits, share = 0.5) => {
    const { x, y } = await target.evaluate((element, part) => {
      element.scrollIntoView({ block: 'nearest' });
      const { left, top, width, height } = element.getBoundingClientRect();
      return { x: left + width * part, y: top + height * part };
    }, share);
    for (const [at, wait] of waits.entries()) {
      timestamp += wait / 1_000;
      if (hasTouch) {
        await cdp.send('Input.dispatchTouchEvent', {
          type: 'touchStart',
          touchPoints: [{ x: x + 4 * at, y }],
          timestamp,
        });
        await cdp.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp });
      } else {
        const click = { x, y, button: 'left', clickCount: at + 1, timestamp } as const;
        await cdp.send('Input.dispatchMouseEvent', { type: 'mousePressed', ...click });
        await cdp.send('Input.dispatchMouseEvent', { type: 'mouseReleased', ...click });
      }
    }
  };
}

const later = 1_000;
const allLinks = { id: 'links', text: { front: 'Long?', back: `[${'a long link '.repeat(200)}](/sources)` } };

for (const width of [360, 1200]) {
  test.describe(`${width} px wide`, () => {
    test.use({ viewport: { width, height: 740 }, hasTouch: width < 1200 });

    test('a double press counts once and follows no link, but a quick press elsewhere counts', async ({
      page,
      hasTouch,
    }) => {
      await openReviewOf(page, [{ id: 'leases-definition' }, { id: 'leases-crash' }, allLinks, { id: 'leases-third' }]);
      const press = await handOf(page, hasTouch);
      for (const [done, gap] of [0, 130, 450, 300].entries()) {
        await press(cardButton(page, 'show'), [later, gap], [0.1, 0.6, 0.75, 0.9][done]);
        await expect(cardGrades(page)).toBeInViewport();
        await expectLeft(page, 4 - done);
        await press(cardButton(page, 'knew'), [50, gap], done < 2 ? 0.8 : 0.1);
        await expectLeft(page, 3 - done);
        await expect(cardGrades(page)).toBeHidden();
      }
      for (const left of [1, 2]) {
        await press(button(page, /^Undo/), [later, 130]);
        await expectLeft(page, left);
      }
      await page.keyboard.press('u');
      await page.keyboard.press('u');
      await press(button(page, /^Set aside/), [later, 450]);
      await expectLeft(page, 3);
      await expect(page).toHaveURL('/review');
      expect(page.context().pages()).toHaveLength(1);
    });
  });
}

test('a double click leaves a card in a lesson open', async ({ page }) => {
  await page.goto('/lessons/leases');
  await hydrated(page.getByRole('heading', { level: 1 }));
  const card = page.locator('#leases-failed-renewal');
  await (await handOf(page, false))(card.locator('summary'), [0, 130]);
  await expect(card.getByText(/^Source: /)).toBeVisible();
});

/** A key as another layout sends it. Modifier 2 is Control. */
async function strike(cdp: CDPSession, key: string, code: string, more: object = { text: key }): Promise<void> {
  await cdp.send('Input.dispatchKeyEvent', { type: 'keyDown', key, code, ...more });
  await cdp.send('Input.dispatchKeyEvent', { type: 'keyUp', key, code });
}

test('keys work on other layouts, and the field of a number card has the focus', async ({ page, context }) => {
  await openReviewOf(page, [{ id: 'leases-crash' }, { id: 'leases-least-ttl' }, { id: 'leases-missed-one' }]);
  const cdp = await context.newCDPSession(page);
  const field = page.getByRole('textbox', { name: 'Your number' });
  await expect(field).toBeFocused();
  await expect(field).toHaveAccessibleDescription(/A holder crashes/);
  await strike(cdp, 'é', 'Digit2');
  await strike(cdp, '(', 'Digit5');
  await page.keyboard.press('s');
  await expect(field).toHaveValue('25s');
  for (const key of ['Backspace', 'Enter', 'Enter']) await page.keyboard.press(key);
  await expectVerdict(page.getByText('Right.', { exact: true }), 'right');
  await strike(cdp, '3', 'Digit3', { windowsVirtualKeyCode: 229 });
  await expectLeft(page, 3);

  const gradeAndUndo = [
    ['"', 'Digit3', 'г', 'KeyU'],
    ['č', 'Digit4', 'U', 'KeyU'],
    ['3', 'Numpad3', 'u', 'KeyF'],
    ['σ', 'KeyS', 'θ', 'KeyU'],
  ] as const;
  for (const [key, code, undoKey, undoCode] of gradeAndUndo) {
    await strike(cdp, key, code);
    await expectLeft(page, 2);
    await expect(field).toBeFocused();
    await expect(field).toHaveValue('');
    await strike(cdp, undoKey, undoCode);
    await expectLeft(page, 3);
  }

  await cardButton(page, 'knew').focus();
  await stopPace(page);
  const enter = { text: '\r', windowsVirtualKeyCode: 13, timestamp: Date.now() / 1_000 };
  for (const _ of [1, 2]) await strike(cdp, 'Enter', 'Enter', enter);
  await page.keyboard.press('s');
  await expectLeft(page, 1);
  await page.keyboard.press('u');
  await expect(field).toBeFocused();
  for (const key of '2 s') {
    await page.keyboard.press('u');
    await expect(cardGrades(page)).toBeVisible();
    for (const _ of [1, 2]) await strike(cdp, key, '', { text: key, timestamp: enter.timestamp });
    await expectLeft(page, 2);
    await expect(cardGrades(page)).toBeHidden();
    await expect(field).toHaveValue('');
  }

  await page.goto('/wizard');
  await hydrated(page.getByRole('heading', { level: 1 }));
  await strike(cdp, '&', 'Digit1');
  await expect(page).toHaveURL(/wizard\?/);
  await strike(cdp, 'л', 'KeyK', { modifiers: 2 });
  await expect(page.getByRole('dialog')).toBeVisible();
});

test('drills and quizzes take French digits, and a double click on “Check” keeps the verdict', async ({
  page,
  context,
}) => {
  const cdp = await context.newCDPSession(page);
  const field = page.locator('input[inputmode=decimal]:visible').first();
  for (const address of ['/lessons/leases', drillAddress('hot-row', 1)]) {
    await page.goto(address);
    await hydrated(field);
    await field.focus();
    await strike(cdp, '-', 'Digit6');
    await strike(cdp, 'à', 'Digit0');
    await expect(field).toHaveValue('60');
  }
  const drill = page.locator('#hot-row');
  await drill.getByLabel('At most').fill(String(sumOf(drillById('hot-row')!, 1).asked[0]!.answer));
  await drill.evaluate((element) => element.scrollIntoView());
  await (await handOf(page, false))(checkButton(drill), [0, 130]);
  await expectVerdict(drill.getByText('Right.'), 'right');
});

test('an evening survives a reload with a fast clock, and a double click skips only one step', async ({ page }) => {
  await shiftClock(page.context(), 2 * dayMs);
  await page.goto('/plan');
  await button(page, /^Plan my evenings/).click();
  await hydrated(button(page, /^Start/));
  await button(page, /^Start/).click();
  await page.waitForURL(/lessons/);
  await page.reload();
  const press = await handOf(page, false);
  const next = button(page, /^Skip (cards|reading|answer)/);
  await press(next, [0]);
  await page.waitForURL((url) => url.pathname !== '/lessons/seat-14a');
  await expect(next).toBeEnabled();
  await press(next, [450]);
  const stored = await page.evaluate((key) => localStorage.getItem(key), tonightKey);
  expect(stored?.match(/"state":"moved"/g)).toHaveLength(1);
});
