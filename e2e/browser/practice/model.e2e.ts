// Whole answers on a site whose language model is a fake server.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import { byLabel, type FakeModel, fakeKey, quotaError, startFakeModel } from '#lib/node/model/fake-server.fixture.ts';
import { breakingCase, replyFor, whatIf, whatIfReply } from '#lib/practice/model/reply.fixture.ts';
import { pickGroup } from '../../support/answers/pick.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { test } from '../../support/pace.ts';
import { hydrated } from '../../support/scripts.ts';
import { currentStep, finishConversation, pressInStep, stepTitle } from '../../support/site/conversation.ts';
import { type OwnSite, runFencepost, startSite } from '../../support/site/own-site.ts';

test.describe.configure({ mode: 'default', timeout: 120_000 });
test.use({ viewport: { width: 390, height: 844 } });

let fake: FakeModel;
let site: OwnSite;
const fencepost = (...args: string[]) => runFencepost(args, { ...fake.env, DATABASE_URL: `file:${site.file}` });

test.beforeAll(async () => {
  test.setTimeout(120_000);
  fake = await startFakeModel();
  site = await startSite(path.join(mkdtempSync(path.join(os.tmpdir(), 'fencepost-model-')), 'site.db'), {
    env: fake.env,
  });
  expect(site.log()).toMatch(/fake-70b is not used until .+ check-model/);
  expect(await (await fetch(`${site.address}/practice/mock`)).text()).not.toContain('fake-70b');
  fake.reply = byLabel;
  expect(await fencepost('check-model')).toMatchObject({ status: 0 });
  expect(fake.requests).toHaveLength(18);
  // The pass outlasts a later check that is interrupted.
  fake.reply = () => quotaError('Day');
  expect(await fencepost('check-model')).toMatchObject({ status: 1 });
});
test.beforeEach(() => fake.reset());
test.afterAll(async () => {
  fake.close();
  await site.stop();
  rmSync(path.dirname(site.file), { recursive: true });
});

const text =
  'One update takes the seat only if it is still free, and I check how many rows changed. The hold expires after ten minutes.';
const findings = (page: Page) => page.getByRole('list', { name: 'Findings' });
const verdict = (page: Page) => page.locator('[data-verdict]');

async function answer(page: Page): Promise<void> {
  await page.goto(`${site.address}/practice/booking`);
  await hydrated(page.getByRole('textbox'));
  await page.getByRole('textbox').fill(text);
  await page.getByRole('button', { name: 'Done' }).click();
  await expect(currentStep(page)).toContainText('go to fake-70b at 127.0.0.1');
}

async function reachFindings(page: Page, choice = /Allow/): Promise<void> {
  await answer(page);
  for (const name of [choice, /Skip/, /^Next/, /Skip/, /^Next/]) await pressInStep(page, name);
  await expect(page.locator('[data-saved=true]')).toBeVisible();
}

test('the model asks, settles points, can be overruled, and reads the repair', async ({ page }) => {
  const markup = '<img src=x> pays late. <b>Ben</b> loses his seat.';
  fake.reply = (prompt) =>
    replyFor(prompt, {
      'conditional-update': 'flawed',
      'expiring-hold': { result: 'flawed', breakingCase: markup },
      'payment-order': { quote: 'words that nobody said' },
    });
  await answer(page);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  expect(fake.requests).toEqual([]);
  const isRead = page.waitForResponse(
    async (one) => one.url().endsWith('/api/model') && (await one.json()).kind === 'read',
  );
  await pressInStep(page, /Allow/);
  await isRead;
  await page.getByRole('textbox').fill('The database decides, since both servers write to it.');
  await pressInStep(page, /Reply/);
  await pressInStep(page, /^Next/);
  await expect(stepTitle(page)).toHaveText(whatIf);
  await page.getByRole('textbox').fill('She tries again and sees her own hold.');
  await pressInStep(page, /Reply/);
  await expect(currentStep(page)).toContainText(`A reply by fake-70b, not reviewed: ${whatIfReply}`);
  await pressInStep(page, /^Next/);

  await expect(stepTitle(page)).toHaveText('Which is yours? 1 of 1');
  for (const name of [/I left this out/, /^Next/]) await pressInStep(page, name);
  expect(JSON.stringify(fake.requests[1])).toContain('sees her own hold');
  await expect(findings(page)).toContainText(`Found by fake-70b: ${markup}`);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await findings(page)
    .getByRole('listitem')
    .filter({ hasText: breakingCase })
    .getByRole('button', { name: 'I disagree' })
    .click();
  await expect(verdict(page)).toContainText('You dismissed one finding');

  await page.getByRole('button', { name: 'Edit my answer' }).click();
  fake.reply = replyFor;
  await page
    .getByRole('textbox')
    .fill(`${text.replace('One update', 'A guarded update')} I capture the payment only once the ticket exists.`);
  await pressInStep(page, /^Save/);
  await expect(stepTitle(page)).toHaveText('All five points for a senior, after your edit');
  await page.reload();
  await expect(verdict(page)).toContainText('read by fake-70b');
  expect(fake.requests).toHaveLength(3);

  const exported = await (await page.request.get(`${site.address}/api/export/data.json`)).text();
  expect(exported).toContain(breakingCase);
  await fencepost('backup', `${site.file}.copy`);
  for (const seen of [await page.content(), site.log(), exported, readFileSync(`${site.file}.copy`)])
    expect(seen.includes(fakeKey)).toBe(false);
});

test('a learner who declines sends nothing, and can allow it later', async ({ page }) => {
  await reachFindings(page, /No, thanks/);
  await finishConversation(page);
  await expect(verdict(page)).toContainText('No one has read your words.');
  expect(fake.requests).toEqual([]);
  await page.getByRole('button', { name: 'Allow' }).click();
  await expect(verdict(page)).toContainText('read by fake-70b');
});

test('a hanging model holds up no save, and its late reading leaves the learner’s picks and step', async ({ page }) => {
  fake.hold();
  await reachFindings(page);
  await page.reload();
  await expect(stepTitle(page)).toHaveText('fake-70b is reading it…');
  await pressInStep(page, /Go on/);
  for (const name of [/I left this out/, /^Next/]) await pressInStep(page, name);
  await expect(page.getByText('is still reading')).toBeVisible();
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  const lead = await pickGroup(currentStep(page)).textContent();
  const { y } = await stepTitle(page).boundingBox();
  fake.release();
  await expect(page.getByText('is still reading')).toBeHidden();
  await expect(pickGroup(currentStep(page))).toHaveText(lead);
  expect(Math.abs((await stepTitle(page).boundingBox()).y - y)).toBeLessThan(2);
  await finishConversation(page);
  await expect(stepTitle(page)).toHaveText('You missed one point');
  expect(fake.requests).toHaveLength(1);
});

test('a flaw that arrives after the learner has left shows on the page with their verdict', async ({ page }) => {
  fake.hold();
  fake.reply = (prompt) => replyFor(prompt, { 'conditional-update': 'flawed' });
  await reachFindings(page);
  await pressInStep(page, /Go on/);
  await finishConversation(page);
  await page.getByRole('main').getByRole('link', { name: 'Cheat sheet' }).click();
  await expect(page).toHaveURL(/cheat-sheet/);
  await expect(page.getByRole('main')).toContainText(text);
  fake.release();
  await expect(page.getByRole('main')).toContainText(breakingCase);
});

test('a failing model gives one line and the usual picks', async ({ page }) => {
  fake.reply = () => 'Nice design!';
  await reachFindings(page);
  await expect(page.getByText('The model’s reply could not be used. You go on without it.')).toBeVisible();
  await finishConversation(page);
  await expect(verdict(page)).toContainText('No one has read your words.');
});

test('a busy model can be asked again about the same words', async ({ page }) => {
  fake.reply = () => new Response('', { status: 503 });
  await reachFindings(page);
  const again = page.getByRole('button', { name: 'Ask it again' });
  await again.click();
  await expect.poll(() => fake.requests.length).toBe(6);
  await expect(page.getByText('The model is busy.')).toBeVisible();
  fake.reply = (prompt) => replyFor(prompt, { 'expiring-hold': 'flawed' });
  await again.click();
  await expect(again.or(page.getByText('is still reading'))).toBeHidden();
  await finishConversation(page);
  await expect(findings(page)).toContainText(breakingCase);
  await expect(again).toBeHidden();
  expect(fake.requests).toHaveLength(7);
});

test('in a mock the model picks the fact, and the saved attempt keeps it', async ({ page }) => {
  await page.goto(`${site.address}/practice/mock?question=booking`);
  await hydrated(page.getByRole('button', { name: 'Allow' }));
  await page.getByRole('button', { name: 'Allow' }).click();
  let fact = '';
  fake.reply = (prompt) => {
    const [, topic, said] = /^- ([\w-]+): (.+)/m.exec(prompt);
    fact = said;
    return JSON.stringify({ topics: [topic] });
  };
  await page.getByRole('textbox').fill('And what about the elephant in the room?');
  await page.getByRole('button', { name: /^Ask/ }).click();
  await expect.poll(() => fact).not.toBe('');
  await expect(page.locator('main ol')).toContainText(fact);
  fake.reply = replyFor;
  await page.getByRole('button', { name: 'Give my design' }).click();
  await page.getByRole('textbox').fill(text);
  await page.getByRole('button', { name: 'Done' }).click();
  for (const name of [/Skip/, /^Next/, /Skip/, /^Next/]) await pressInStep(page, name);
  await expect(page.locator('main ol').first()).toContainText(fact);
  await expect(verdict(page)).toContainText('read by fake-70b');
});

test('a kill -9 during a reading loses nothing', async ({ page }) => {
  fake.hold();
  await reachFindings(page);
  await expect.poll(() => fake.requests.length).toBe(1);
  await site.stop('SIGKILL');
  await pressInStep(page, /I left this out/);
  fake.release();
  site = await startSite(site.file, { port: site.port, env: fake.env });
  await page.reload();
  await expect(findings(page)).toContainText('Left out', { timeout: 40_000 });
  await finishConversation(page);
  await expect(verdict(page)).toContainText('read by fake-70b');
  await expect(page.getByRole('main')).toContainText(text);
  expect(fake.requests).toHaveLength(2);
});
