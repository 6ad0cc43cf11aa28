// A laptop's tab stays open and keeps its focus while the learner works on their phone. It gets real input only.
import { type Browser, expect, type Page } from '@playwright/test';
import { minPauseMs } from '#lib/browser/offline/on-return.ts';
import { cardButton, expectLeft, gradeCard, gradeCards, reveal, shownCard } from '../../support/answers/card.ts';
import { lessonBar, scrollToEnd } from '../../support/lesson-page.ts';
import { allSent } from '../../support/outbox.ts';
import { test } from '../../support/pace.ts';
import { hydrated } from '../../support/scripts.ts';
import { button } from '../../support/site/evening-steps.ts';
import { markRead } from '../../support/site/given-work.ts';
import { pause, touchAfterPause } from '../../support/site/pause.ts';
import { gradesOf, startDeck } from '../../support/site/stored-work.fixture.ts';

const notePlace = (page: Page) => page.locator('[data-note="lesson:leases"]');
const cursorOf = (page: Page) => page.evaluate(() => (document.activeElement as HTMLTextAreaElement).selectionStart);
const screen = (page: Page, number: number) => page.locator(`[data-screen="${number}"]`);

async function phoneOf(laptop: Page, browser: Browser): Promise<Page> {
  await laptop.waitForFunction(() => localStorage.getItem('fencepost-user')?.includes('proof'));
  const storageState = await laptop.context().storageState();
  const phone = await browser.newPage({ storageState, viewport: { width: 390, height: 844 } });
  await phone.goto(laptop.url());
  return phone;
}

async function readOn(page: Page): Promise<void> {
  await scrollToEnd(page);
  await lessonBar(page)
    .getByRole('button', { name: /^(Skip the|Continue)/ })
    .first()
    .click();
}

test('a press on a stale screen moves no device back, and the next touch catches up', async ({ page, browser }) => {
  await page.goto('/plan');
  await button(page, 'Plan my evenings').click();
  await hydrated(button(page, 'Start'));
  await button(page, 'Start').click();
  await expect(screen(page, 1)).toBeAttached();
  const phone = await phoneOf(page, browser);
  // The press comes before any reply, as on a slow network.
  await page.route('/api/drafts?*', (route) => route.abort());
  for (const to of [2, 3, 4]) {
    await readOn(phone);
    await expect(screen(phone, to)).toBeAttached();
  }
  await allSent(phone);
  await readOn(page);
  await expect(screen(page, 2)).toBeAttached();
  await allSent(page);
  await phone.reload();
  await expect(screen(phone, 4)).toBeAttached();

  await page.unrouteAll();
  const back = lessonBar(page).getByRole('button', { name: 'Back' });
  // The clock stands, so the press ends the gesture that caught up, however slow the machine is.
  await page.clock.setFixedTime(Date.now() + minPauseMs);
  await back.hover();
  await expect(screen(page, 4)).toBeAttached();
  await back.click();
  await page.clock.setFixedTime(Date.now() + 2 * minPauseMs);
  await back.click();
  await allSent(page);
  await touchAfterPause(phone);
  await expect(screen(phone, 3)).toBeAttached();
  await phone.close();
});

test('a note catches up at a touch or a key, and the cursor stays with its words', async ({ page, browser }) => {
  const noteOn = (device: Page) => device.getByLabel('Your note');
  await markRead(page, ['leases']);
  await page.goto('/lessons/leases');
  await notePlace(page).scrollIntoViewIfNeeded();
  await notePlace(page).getByRole('button').click();
  await noteOn(page).fill('every lock ends.\nA line to delete');
  await allSent(page);
  const phone = await phoneOf(page, browser);
  await notePlace(phone).scrollIntoViewIfNeeded();
  async function writeOnPhone(text: string): Promise<void> {
    await touchAfterPause(phone);
    await expect(noteOn(phone)).toHaveValue(await noteOn(page).inputValue());
    await noteOn(phone).fill(text);
    await allSent(phone);
  }

  await page.keyboard.press('Control+Home');
  await writeOnPhone('every lock ends. Ask about clocks');
  await pause(page);
  await page.keyboard.type('Key');
  await expect(noteOn(page)).toHaveValue('Keyevery lock ends. Ask about clocks');
  await page.keyboard.type(': ');
  await allSent(page);

  await writeOnPhone('A new first line\nKey: every lock ends. Ask about clocks');
  await touchAfterPause(page);
  await expect(noteOn(page)).toHaveValue(/^A new first line/);
  await page.keyboard.type('nearly ');
  await allSent(page);
  const { text } = await (await page.request.get('/api/notes?about=lesson:leases')).json();
  expect(text).toBe('A new first line\nKey: nearly every lock ends. Ask about clocks');
  await phone.close();
});

test('a draft catches up at a touch, and is offered if a key comes first', async ({ page, browser }) => {
  const answerOn = (device: Page) => device.getByLabel('Your answer');
  await markRead(page, ['leases']);
  await page.goto('/practice/cron');
  await hydrated(answerOn(page));
  await answerOn(page).fill('One row for each run');
  const phone = await phoneOf(page, browser);
  await page.keyboard.press('Control+ArrowLeft');
  await expect(answerOn(phone)).toHaveValue('One row for each run');
  await answerOn(phone).fill('So: One row for each run, with a unique key');
  await allSent(phone);
  await touchAfterPause(page);
  await expect(answerOn(page)).toHaveValue('So: One row for each run, with a unique key');
  expect(await cursorOf(page)).toBe('So: One row for each '.length);

  await answerOn(phone).fill('Only on the phone');
  await allSent(phone);
  await pause(page);
  await page.keyboard.type('nightly ');
  await expect(page.getByRole('group', { name: 'Another draft' })).toContainText('Only on the phone');
  await expect(answerOn(page)).toHaveValue(/each nightly run/);
  await phone.close();
});

test('an open review leaves out what the phone has graded, and its next grade counts', async ({ page, browser }) => {
  const userId = await startDeck(page);
  const phone = await phoneOf(page, browser);
  await reveal(page);
  await gradeCards(phone, 3, 'knew');
  await allSent(phone);
  await touchAfterPause(page);
  await expectLeft(page, 5);
  await expect(page.getByText('This round has caught up')).toBeVisible();
  await expect(cardButton(page, 'show')).toBeVisible();
  await expect(shownCard(page).getByRole('heading')).toHaveText(
    await shownCard(phone).getByRole('heading').innerText(),
  );
  await gradeCard(page, 'knew');
  await allSent(page);
  expect(new Set((await gradesOf(userId)).map(({ cardId }) => cardId)).size).toBe(4);
  await expect(page.getByText(/not saved/)).toBeHidden();
  await phone.close();
});
