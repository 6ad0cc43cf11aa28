// The wizard: one question per page, answers in the address, and an outcome with its reasons.

import { expect, type Locator, type Page } from '@playwright/test';
import { hydrated } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

const answers = (page: Page) => page.getByRole('list', { name: 'Answers' });
const drawing = (page: Page): Locator => page.getByRole('figure', { name: 'Your path' });

async function unfold(page: Page, name: string): Promise<Locator> {
  await page.getByRole('heading', { name, exact: true }).click();
  return page.getByRole('group', { name, exact: true });
}

/** Chooses an answer on each page until no question is left. */
async function walk(page: Page) {
  for (let question = 0; question < 10 && (await answers(page).isVisible()); question += 1) {
    const address = page.url();
    await answers(page)
      .getByRole('link')
      .filter({ hasNotText: /Not sure|None of these/ })
      .last()
      .click();
    await expect(page).not.toHaveURL(address);
  }
  await expect(page.getByRole('heading', { name: 'Why not the others' })).toBeVisible();
}

test('a payment takes two questions, and a phone shows its sentence, the ZooKeeper objection and the path', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/wizard');
  await expect(answers(page).getByRole('link')).toHaveCount(6);
  await expect(answers(page)).toBeInViewport({ ratio: 1 });
  for (const name of [/^Correctness-critical/, /^A customer is charged twice/, /^Yes/])
    await answers(page).getByRole('link', { name }).click();
  await expect(page.getByRole('region', { name: 'Say this' })).toContainText('one idempotency key');
  await expect(page.getByRole('region', { name: 'Why is ZooKeeper alone not enough?' })).toBeInViewport({ ratio: 1 });
  await expect(drawing(page).getByRole('listitem')).toHaveText([
    /What do you need\? Correctness-critical/,
    /What must never happen\? No double charge/,
    /takes an idempotency key.*Instead: The service takes no key/,
    /^Result: Idempotency key/,
  ]);
  await drawing(page)
    .getByRole('link', { name: /^Instead/ })
    .click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Claim the work/);
});

test('the longest path fits on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/wizard?guarded=rows&harm=nothing&twice=again&conflict=no&scope=one&hold=work&regions=one&row=one');
  await drawing(page).scrollIntoViewIfNeeded();
  await expect(drawing(page)).toBeInViewport({ ratio: 0.99 });
});

test('a row draws what it assumes, and another answer changes the advice', async ({ page }) => {
  await page.goto('/wizard?need=database&action=update&steps=none');
  await drawing(page)
    .getByRole('link', { name: /One region writes assumed/ })
    .click();
  await answers(page)
    .getByRole('link', { name: /each write commits in only one/ })
    .click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/home region/);
  await expect(drawing(page).getByRole('link', { name: /assumed/ })).toHaveText([/Held for a moment/]);
});

test('"Something else" asks what is protected, challenges a cheap duplicate payment, and ends its step', async ({
  page,
}) => {
  await beginEveningWith(page, { kind: 'wizard', id: '', title: 'Choose a lock', name: 'Wizard', href: '/wizard' });
  const heading = page.locator('.question-title, h1:not(.page-round h1)');
  await page.goto('/wizard');
  await expect(page.getByRole('main').getByRole('heading')).toHaveText(['Wizard', 'What do you need?']);
  for (const [name, next] of [
    [/^Something else/, /What are you protecting/],
    [/^A payment/, /What goes wrong/],
    [/^Nothing, a duplicate is cheap/, /really harmless/],
    [/^No, it charges/, /accept an idempotency key/],
    [/^Yes/, /No lock: an idempotency key/],
  ] as const) {
    await answers(page).getByRole('link', { name }).click();
    await expect(heading).toHaveText(next);
  }
  await expect(drawing(page)).toContainText('corrected by your next answer');
  await button(page, 'Say it from memory').click();
  await button(page, 'Back to the wizard').click();
  await page.locator('[data-step-end]').getByRole('button').click();
  await expect(page).toHaveURL('/review');
});

test('advice that fits no practice question links only to their list', async ({ page }) => {
  await page.goto('/wizard?guarded=file&harm=nothing');
  await expect(page.getByRole('link', { name: 'Read about this' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Live demo' })).toHaveCount(0);
  await expect(page.locator('main a[href^="/practice"]')).toHaveAttribute('href', '/practice');
});

test('"None of these" says that there is no advice, and leads back or on', async ({ page }) => {
  const heading = page.locator('.question-title, h1:not(.page-round h1)');
  await page.goto('/wizard?guarded=task');
  await answers(page)
    .getByRole('link', { name: /^None of these/ })
    .click();
  await expect(heading).toHaveText(/no advice/);
  await expect(page.getByRole('link', { name: 'Read how to decide' })).toHaveAttribute('href', '/lessons/trade-offs');
  await page.getByRole('link', { name: 'Back to the question' }).click();
  await answers(page)
    .getByRole('link', { name: /out of order/ })
    .click();
  await answers(page)
    .getByRole('link', { name: /^Yes, each one/ })
    .click();
  await answers(page)
    .getByRole('link', { name: /^On several machines/ })
    .click();
  await expect(heading).toHaveText(/one queue partition for each key/);
});

test('the recommended design holds in its live demo, which leaves the address alone', async ({ page }) => {
  const address = '/wizard?guarded=role&harm=wrong&check=yes&run=etcd';
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  const demo = page.getByRole('region', { name: 'Live demo' });
  const search = demo.getByRole('button', { name: 'Break it for me' });
  await expect(demo.getByRole('switch', { checked: true })).toHaveText(['etcd', 'Fencing token']);
  await hydrated(search);
  await search.click();
  await expect(demo.getByRole('status')).toContainText('no harm', { timeout: 30_000 });
  await demo.getByRole('switch', { name: 'Fencing token' }).click();
  await expect(demo.getByRole('switch', { checked: true })).toHaveText(['etcd']);
  await expect(page).toHaveURL(address);
  await page.getByRole('link', { name: 'Build the full answer' }).click();
  await expect(page).toHaveURL(/practice.leader.build\?lock=etcd/);
  await expect(page.getByRole('main')).toContainText('I’d use a lease in etcd');
});

test('the first path ends on its demo, and claims no matching answer in Practice', async ({ page }) => {
  await page.goto('/wizard?need=best-effort&work=cron&twice=same');
  const example = page.getByRole('region', { name: 'The key step in an example' });
  await expect(example.getByRole('img')).toBeVisible();
  await example.getByRole('link', { name: 'Open it in the playground' }).click();
  await expect(page).toHaveURL('/demos/cron-minimum-hold');
  await page.goBack();
  const link = page.getByRole('link', { name: /^Practise/ });
  await expect(link).toHaveText(['Practise another question']);
  await link.click();
  await expect(page).toHaveURL('/practice');
});

const cronJob = '/wizard?need=best-effort&work=cron&twice=same';
const button = (page: Page, name: string): Locator => page.getByRole('button', { name });

test('a best-effort cron job is said from memory on a phone and compared, and a reload loses no word', async ({
  page,
}) => {
  const main = page.getByRole('main');
  const field = page.getByRole('textbox', { name: 'Your words' });
  const own = page.getByRole('region', { name: 'Your words' });
  const words = 'One key for each run, and it expires.';
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/wizard');
  for (const name of [/^Fast, best-effort/, /^A cron job/, /^Yes/])
    await answers(page).getByRole('link', { name }).click();
  await button(page, 'Say it from memory').click();
  for (const part of [field, button(page, 'I said it aloud')]) await expect(part).toBeInViewport({ ratio: 1 });
  await field.click({ trial: true, position: { x: 9, y: (await field.boundingBox())!.height - 9 } });
  await expect(main).toContainText('A cron job');
  await expect(main).not.toContainText(/NX|expire/);
  await field.fill(words);
  await page.reload();
  await expect(field).toHaveValue(words);
  await expect(button(page, 'Compare')).toBeInViewport({ ratio: 1 });
  await button(page, 'Compare').click();
  await expect(own).toContainText(words);
  await page.reload();
  await expect(own).toContainText(words);
  await expect(page.getByRole('region', { name: 'The wizard’s words' })).toContainText('let the key expire');
  await expect(main).toContainText('not judged');
  await expect(page).toHaveURL(cronJob);
  await button(page, 'Say it again').click();
  await expect(field).toHaveValue('');
  await button(page, 'I said it aloud').click();
  await expect(own).toContainText('no text');
});

test('the keyboard alone recalls a sentence, and unfinished words stay at their own end', async ({ page }) => {
  const field = page.getByRole('textbox', { name: 'Your words' });
  const heading = page.getByRole('heading', { level: 1 });
  await page.goto(cronJob);
  await hydrated(button(page, 'Say it from memory'));
  await page.keyboard.press('Enter');
  await expect(field).toBeFocused();
  await page.keyboard.type('A key');
  await page.keyboard.press('Control+Enter');
  await expect(heading.filter({ hasText: 'Compare your words' })).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'practise a whole answer' })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(button(page, 'Back to the wizard')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(heading.filter({ hasText: 'A Redis lock' })).toBeFocused();

  await button(page, 'Say it from memory').click();
  await field.fill('Half a sentence');
  await button(page, 'Back to the wizard').click();
  await drawing(page)
    .getByRole('link', { name: /^Instead/ })
    .click();
  await expect(heading).not.toHaveText(/A Redis lock/);
  await button(page, 'Say it from memory').click();
  await expect(field).toHaveValue('');
  await page.goBack();
  await expect(heading).toHaveText(/A Redis lock/);
  await button(page, 'Say it from memory').click();
  await expect(field).toHaveValue('Half a sentence');
});

test('a laptop shows one sentence to say, and its main button above the example', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('/wizard?need=correctness&risk=sale&hold=moment');
  await expect(page.getByText(/I’d/).filter({ visible: true })).toHaveCount(1);
  await expect(page.getByRole('link', { name: 'Build the full answer' })).toBeInViewport();
  await expect(page.locator('[data-bottom-bar] ~ [aria-labelledby=example]')).toBeVisible();
});

test('the keyboard alone leads to a result, to the answer that changes it, and on to practice', async ({ page }) => {
  const press = async (target: Locator): Promise<void> => {
    await hydrated(target);
    for (let tabs = 0; tabs < 40 && !(await target.evaluate((one) => one === document.activeElement)); tabs += 1)
      await page.keyboard.press('Tab');
    await expect(target).toBeFocused();
    await expect(target).toBeInViewport();
    await page.keyboard.press('Enter');
  };
  await page.goto('/wizard');
  for (const name of [/^Correctness-critical/, /^A seat or item/, /^For a moment/])
    await press(answers(page).getByRole('link', { name }));
  await press(drawing(page).getByRole('link', { name: /^Instead/ }));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^A reservation/);
  await press(page.getByRole('link', { name: 'Build the full answer' }));
  await expect(page).toHaveURL(/practice.booking/);
});

test('an outcome gives reasons and ways on, and back and change keep the other answers', async ({ page }) => {
  await page.goto('/wizard');
  await walk(page);
  const main = page.getByRole('main');
  for (const name of ['Say this', 'The longer answer', 'Why not the others']) {
    await expect(main.getByRole('heading', { name })).toBeVisible();
  }
  for (const place of ['lessons/', 'demos/live/five-locks']) {
    await expect(main.locator(`a[href^="/${place}"]`).first()).toBeVisible();
  }
  const given = new URL(page.url()).searchParams;
  await page.goBack();
  await expect(answers(page)).toBeVisible();
  await page.goForward();
  await expect(page.getByRole('heading', { name: 'Why not the others' })).toBeVisible();
  await drawing(page).getByRole('link').first().click();
  await expect(answers(page)).toBeVisible();
  const kept = new URL(page.url()).searchParams;
  for (const [question, answer] of given) expect(kept.get(question)).toBe(answer);
});

test('the wizard works without script, and its address can be shared', async ({ browser, page }) => {
  const plain = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await plain.goto('/wizard');
  await walk(plain);
  const outcome = await plain.getByRole('heading', { level: 1 }).textContent();
  await expect(button(plain, 'Say it from memory')).toHaveCount(0);
  await page.goto(plain.url());
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(outcome ?? '');
});

test('a malformed address still shows a question', async ({ page }) => {
  for (const query of ['?refuses=perhaps', '?ask=%00&__proto__=1', '?nonsense=1', `?refuses=${'x'.repeat(2000)}`]) {
    const response = await page.request.get(`/wizard${query}`);
    expect([response.status(), await response.text()]).toEqual([200, expect.stringContaining('aria-label="Answers"')]);
  }
});

test('"Not sure" asks simpler questions and works out the answer', async ({ page }) => {
  const heading = page.locator('.question-title, h1:not(.page-round h1)');
  await page.goto('/wizard?guarded=rows&harm=wrong');
  for (const [name, next] of [
    [/^Not sure/, /a repeat of the first/],
    [/^Back$/, /must not happen/],
    [/^Not sure/, /a repeat of the first/],
    [/^No$/, /edit it and save it later/],
    [/^Yes$/, /How many regions/],
  ] as const) {
    await page.getByRole('main').getByRole('link', { name }).click();
    await expect(heading).toHaveText(next);
  }
  await expect(drawing(page)).toContainText('A form erases an edit from your replies');
});

test('an old link shows what was assumed, and the learner can change it', async ({ page }) => {
  await page.goto('/wizard?refuse=condition&guarded=rows&crowd=few');
  const assumed = drawing(page).getByRole('link', { name: /assumed$/ });
  await assumed.filter({ hasText: /How long/ }).click();
  await answers(page)
    .getByRole('link', { name: /while a user decides/ })
    .click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/A reservation/);
  await expect(assumed).toHaveText([/does harm/, /One region/]);
});

test('three rejections are in view, and the rest are folded', async ({ page }) => {
  await page.goto('/wizard?guarded=external&harm=wrong&key=yes');
  const rejected = await unfold(page, 'Why not the others');
  await expect(rejected.getByRole('term')).toHaveText([/Redis/, /Redlock/, /ZooKeeper/]);
  await expect(rejected.getByRole('table')).toHaveCount(0);
  await rejected.getByText(/more options/).click();
  await expect(rejected.getByRole('table')).toHaveCount(2);
});
