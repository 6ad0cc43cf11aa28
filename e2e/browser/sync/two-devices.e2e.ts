// One evening in two browsers, over plain HTTP. The learner changes device wherever work is in hand.
import { expect, type Page } from '@playwright/test';
import { lessonBar, partEnd, scrollToEnd, skimToEnd } from '../../support/lesson-page.ts';
import { test } from '../../support/pace.ts';
import { hydrated } from '../../support/scripts.ts';
import { insecureHost, port } from '../../support/settings.ts';
import { finishConversation, pickWay, pressInStep, writeReply } from '../../support/site/conversation.ts';
import { button } from '../../support/site/evening-steps.ts';
import { pause, touchAfterPause } from '../../support/site/pause.ts';

const baseURL = `http://${insecureHost}:${port}`;
const field = (page: Page) => page.getByRole('textbox');
const screen = (page: Page, number: number) => page.locator(`[data-screen="${number}"]`);
const place = (page: Page) => page.locator('[data-place]');
const nextStep = (page: Page) => page.locator('[data-next-step]');
const allSent = (page: Page) => page.waitForFunction(() => !Object.keys(localStorage).join().includes('outbox'));

async function changeDevice(from: Page, to: Page): Promise<void> {
  await allSent(from);
  await touchAfterPause(to);
}

async function readOn(page: Page, to: number): Promise<void> {
  await scrollToEnd(page);
  await lessonBar(page)
    .getByRole('button', { name: /^(Skip the|Continue)/ })
    .first()
    .click();
  await expect(screen(page, to)).toBeAttached();
}

test('an evening changes device in a lesson, in a draft and between two replies, also offline', async ({ browser }) => {
  test.slow();
  const laptop = await browser.newPage({ baseURL });
  const phone = await browser.newPage({ baseURL, viewport: { width: 390, height: 844 } });
  await laptop.goto('/plan');
  await button(laptop, 'Plan my evenings').click();
  await expect(button(laptop, 'Start')).toBeVisible();
  await laptop.goto('/phone');
  await phone.goto(await laptop.getByText('/phone/continue#').innerText());
  await button(phone, 'Continue here').click();
  await expect(button(phone, 'Start')).toBeVisible();

  await test.step('in a lesson', async () => {
    await laptop.goto('/');
    await hydrated(button(laptop, 'Start'));
    await button(laptop, 'Start').click();
    await readOn(laptop, 2);
    await changeDevice(laptop, phone);
    await button(phone, 'min left').click();
    await expect(screen(phone, 2)).toBeAttached();
    await readOn(phone, 3);
    await changeDevice(phone, laptop);
    await expect(screen(laptop, 3)).toBeAttached();
    await pause(laptop);
    await skimToEnd(laptop);
    await partEnd(laptop).getByRole('button').click();
    await laptop.waitForURL('/practice/booking');
  });

  const half = 'One conditional update takes the seat';
  const answer = `${half} only if it is still free, and I check how many rows changed.`;
  await test.step('in a draft', async () => {
    await hydrated(field(laptop));
    await field(laptop).fill(half);
    await changeDevice(laptop, phone);
    await nextStep(phone).filter({ hasText: 'Go on' }).click();
    await expect(field(phone)).toHaveValue(half);
    await field(phone).fill(answer);
    await changeDevice(phone, laptop);
    await expect(field(laptop)).toHaveValue(answer);
    await button(laptop, /^Done/).click();
    await expect(place(laptop)).toHaveText(/^1 of/);
    await phone.reload();
    await expect(place(phone)).toHaveText(/^1 of/);
  });

  const first = 'The hold expires after ten minutes, and the next buyer takes the seat.';
  const inTunnel = 'In a tunnel I say that a unique constraint refuses the second booking.';
  const atDesk = 'At my desk I say that the payment carries an idempotency key.';
  await test.step('between two replies', async () => {
    await writeReply(laptop, first);
    await pickWay(laptop, 'right');
    await hydrated(field(phone));
    await changeDevice(laptop, phone);
    await expect(place(phone)).toHaveText(/^2 of/);
  });

  await test.step('offline, while the laptop has words for the same question', async () => {
    await phone.context().setOffline(true);
    await writeReply(phone, inTunnel);
    await pickWay(phone, 'right');
    await field(laptop).fill(atDesk);
    await phone.context().setOffline(false);
    await changeDevice(phone, laptop);
    await expect(laptop.getByText('this reply is kept too')).toBeVisible();
    await expect(field(laptop)).toHaveValue(atDesk);
    await pressInStep(laptop, /^Reply/);
    await finishConversation(laptop);
    await changeDevice(laptop, phone);
    await expect(phone.locator('[data-verdict]')).toHaveText((await laptop.locator('[data-verdict]').textContent())!);
  });

  const { tables } = await phone.evaluate(async () => (await fetch('/api/export/data.json')).json());
  for (const text of [answer, first, inTunnel, atDesk]) {
    for (const page of [laptop, phone]) await expect(page.getByRole('main')).toContainText(text);
    expect(JSON.stringify(tables.Attempt)).toContain(text);
  }
  expect(tables.Attempt).toHaveLength(1);
  expect(tables.Draft).toEqual([]);
  for (const page of [laptop, phone]) await page.close();
});
