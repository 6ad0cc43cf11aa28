// Whole answers on a site whose language model is a fake server.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import Sqlite from 'better-sqlite3';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { byLabel, type FakeModel, fakeKey, quotaError, startFakeModel } from '#lib/node/model/fake-server.fixture.ts';
import { ownDesignGap } from '#lib/practice/interview/interview.ts';
import { breakingCase, replyFor, whatIf, whatIfReply } from '#lib/practice/model/reply.fixture.ts';
import { pickGroup } from '../../support/answers/pick.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { test } from '../../support/pace.ts';
import { hydrated } from '../../support/scripts.ts';
import { expectNeed, otherPoint, replyToAll, verdict, verdictCard } from '../../support/site/answer-verdict.ts';
import {
  currentStep,
  finishConversation,
  pressInStep,
  stepTitle,
  writeReply,
} from '../../support/site/conversation.ts';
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
const { points, whyNot } = rubricOf('booking');
const firstReply = 'The database decides, since both servers write to it.';
const aloud = /^I said it aloud/;
const wasRead = 'fake-70b read your words. It can be wrong.';
const wasNotRead = 'We checked your picks, not your words.';

async function answer(page: Page): Promise<void> {
  await page.goto(`${site.address}/practice/booking`);
  await hydrated(page.getByRole('textbox'));
  await page.getByRole('textbox').fill(text);
  await page.getByRole('button', { name: 'Done' }).click();
  await expect(currentStep(page)).toContainText('go to fake-70b at 127.0.0.1');
}

async function reachFirstPick(page: Page, choice = /Allow/): Promise<void> {
  await answer(page);
  for (const name of [choice, aloud]) await pressInStep(page, name);
  await expect(page.locator('[data-saved=true]')).toBeVisible();
}

const nextReading = (page: Page): Promise<unknown> =>
  page.waitForResponse(async (one) => one.url().endsWith('/api/model') && (await one.json()).kind === 'read');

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
  const isRead = nextReading(page);
  await pressInStep(page, /Allow/);
  await isRead;
  await writeReply(page, firstReply);
  // Each point is asked, but only the one without a true quote gets its ways.
  for (const { ask } of points.slice(1, 5)) {
    await expect(stepTitle(page)).toHaveText(ask);
    await pressInStep(page, aloud);
  }
  for (const name of [/^I left it out/, /^Continue/]) await pressInStep(page, name);
  await expect(stepTitle(page)).toHaveText(whatIf);
  expect(fake.requests).toHaveLength(1);
  await writeReply(page, 'She tries again and sees her own hold.');
  await expect(currentStep(page)).toContainText(`A reply by fake-70b, not reviewed: ${whatIfReply}`);
  await pressInStep(page, /^Continue/);
  await expect(stepTitle(page)).toHaveText(whyNot.ask);
  await writeReply(page, 'Five more servers would still not stop a paused holder.');
  await pressInStep(page, /^Continue/);

  await expect(verdictCard(page)).toContainText(`fake-70b found this case${breakingCase}`);
  await expect(otherPoint(page, points[3].label)).toContainText(`fake-70b found this case${markup}`);
  expect(fake.requests).toHaveLength(2);
  expect(JSON.stringify(fake.requests[1])).toMatch(/both servers write to it.+sees her own hold/);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await pressInStep(page, /^I disagree/);
  await expect(verdictCard(page)).toContainText(markup);
  await expect(otherPoint(page, points[1].label)).not.toContainText(breakingCase);

  await page.getByRole('button', { name: 'Say it again' }).click();
  fake.reply = replyFor;
  await page
    .getByRole('textbox')
    .fill(`${text.replace('One update', 'A guarded update')} I capture the payment only once the ticket exists.`);
  await pressInStep(page, /^Done/);
  await expect(verdict(page)).toContainText(wasRead);
  await expect(verdict(page)).not.toContainText('You now cover');
  await replyToAll(page, 'yes');
  await expect(stepTitle(page)).toHaveText('Not ready yet');
  await page.reload();
  await expect(verdict(page)).toContainText('You disagreed with a flaw');
  await expect(verdict(page)).toContainText(wasRead);
  expect(fake.requests).toHaveLength(3);

  const exported = await (await page.request.get(`${site.address}/api/export/data.json`)).text();
  expect(exported).toContain(breakingCase);
  await fencepost('backup', `${site.file}.copy`);
  for (const seen of [await page.content(), site.log(), exported, readFileSync(`${site.file}.copy`)])
    expect(seen.includes(fakeKey)).toBe(false);
});

test('a reply that is written during the first reading costs neither that reading nor its question', async ({
  page,
}) => {
  fake.hold();
  await answer(page);
  await pressInStep(page, /Allow/);
  await expect.poll(() => fake.requests.length).toBe(1);
  await writeReply(page, firstReply);
  await page.reload();
  await expect(stepTitle(page)).toHaveText('fake-70b is reading it…');
  fake.release();
  for (const { ask, reply } of points.slice(1, 5)) {
    await expect(stepTitle(page)).toHaveText(ask);
    await writeReply(page, reply);
  }
  await expect(stepTitle(page)).toHaveText(whatIf);
  expect(fake.requests).toHaveLength(1);
  await finishConversation(page);
  await expect(verdict(page)).toContainText(wasRead);
  expect(fake.requests).toHaveLength(2);
  expect(JSON.stringify(fake.requests[1])).toContain(firstReply);
});

test('an open attempt from before the chain goes on to the model’s question, with its reading', async ({ page }) => {
  await answer(page);
  const isRead = nextReading(page);
  await pressInStep(page, /Allow/);
  await isRead;
  const address = page.url();
  await page.goto('about:blank');
  const to = { gap: 'lock-alone', question: 'What if your server freezes?' };
  const proposed = { gap: ownDesignGap, question: whatIf, modelReply: { writer: 'fake-70b', text: whatIfReply } };
  const earlier = {
    whatIfs: [to, proposed],
    replacedWhatIf: { gap: 'expiring-hold', isTrap: true },
    replies: [{ id: 'skip', at: 1, to, turn: null }],
  };
  const database = new Sqlite(site.file);
  database
    .prepare('UPDATE Attempt SET interview = json_patch(interview, ?) WHERE id = ?')
    .run(JSON.stringify(earlier), address.split('/').at(-1));
  database.close();
  await page.goto(address);
  await expect(stepTitle(page)).toHaveText(whatIf);
  await finishConversation(page);
  await expect(verdict(page)).toContainText(wasRead);
  await expect(page.getByRole('main')).toContainText(to.question);
  expect(fake.requests).toHaveLength(1);
});

test('a learner who declines sends nothing, and a reading that they allow later moves its flaw to the top', async ({
  page,
}) => {
  await reachFirstPick(page, /No, thanks/);
  await finishConversation(page);
  await expect(verdict(page)).toContainText(wasNotRead);
  expect(fake.requests).toEqual([]);
  const flawed = points[1];
  await expect(otherPoint(page, flawed.label)).toBeVisible();
  fake.reply = (prompt) => replyFor(prompt, { [flawed.id]: 'flawed' });
  await page.getByRole('button', { name: 'Allow' }).click();
  await expect(verdict(page)).toContainText(wasRead);
  await expect(stepTitle(page)).toHaveText(`Now check ${flawed.topic}.`);
  await expect(verdictCard(page)).toContainText(breakingCase);
});

test('a hanging model holds up no save, and its late reading leaves the learner’s picks and step', async ({ page }) => {
  fake.hold();
  await reachFirstPick(page);
  await page.reload();
  await expect(stepTitle(page)).toHaveText('fake-70b is reading it…');
  await pressInStep(page, /Go on/);
  for (const name of [/^I left it out/, /^Continue/, aloud]) await pressInStep(page, name);
  await expect(page.getByText('is still reading')).toBeVisible();
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  const ways = await pickGroup(currentStep(page)).textContent();
  const { y } = await stepTitle(page).boundingBox();
  fake.release();
  await expect(page.getByText('is still reading')).toBeHidden();
  await expect(pickGroup(currentStep(page))).toHaveText(ways);
  expect(Math.abs((await stepTitle(page).boundingBox()).y - y)).toBeLessThan(2);
  await finishConversation(page);
  await expect(stepTitle(page)).toHaveText(`Now add ${points[0].topic}.`);
  await expect(verdict(page)).not.toContainText('To fix');
  expect(fake.requests).toHaveLength(1);
});

test('a flaw that arrives after the learner has left shows on the page with their verdict', async ({ page }) => {
  fake.hold();
  fake.reply = (prompt) => replyFor(prompt, { 'conditional-update': 'flawed' });
  await reachFirstPick(page);
  await pressInStep(page, /Go on/);
  await finishConversation(page);
  await page.locator('summary', { hasText: 'A strong answer' }).click();
  await page.getByRole('main').getByRole('link', { name: 'Cheat sheet' }).click();
  await expect(page).toHaveURL(/cheat-sheet/);
  await expect(page.getByRole('main')).toContainText(text);
  fake.release();
  await expect(page.getByRole('main')).toContainText(breakingCase);
});

test('a failing model gives one line and the usual picks', async ({ page }) => {
  fake.reply = () => 'Nice design!';
  await reachFirstPick(page);
  await expect(page.getByText('The model’s reply could not be used. You go on without it.')).toBeVisible();
  await finishConversation(page);
  await expect(verdict(page)).toContainText(wasNotRead);
});

test('a busy model can be asked again about the same words', async ({ page }) => {
  fake.reply = () => new Response('', { status: 503 });
  await reachFirstPick(page);
  const again = page.getByRole('button', { name: 'Ask it again' });
  await again.click();
  await expect.poll(() => fake.requests.length).toBe(6);
  await expect(page.getByText('The model is busy.')).toBeVisible();
  fake.reply = (prompt) => replyFor(prompt, { 'expiring-hold': 'flawed' });
  await again.click();
  await expect(again.or(page.getByText('is still reading'))).toBeHidden();
  await finishConversation(page);
  await expect(verdictCard(page)).toContainText(breakingCase);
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
  await finishConversation(page);
  await page.getByText('All that you said').click();
  await expect(page.locator('main ol').getByText(fact)).toBeVisible();
  await expect(verdict(page)).toContainText(wasRead);
});

test('a kill -9 during a reading loses nothing', async ({ page }) => {
  fake.hold();
  await reachFirstPick(page);
  await expect.poll(() => fake.requests.length).toBe(1);
  await site.stop('SIGKILL');
  await pressInStep(page, /^I left it out/);
  fake.release();
  site = await startSite(site.file, { port: site.port, env: fake.env });
  await page.reload();
  await nextReading(page);
  await finishConversation(page);
  await expectNeed(page, 'add');
  await expect(verdict(page)).toContainText(wasRead);
  await expect(page.getByRole('main')).toContainText(text);
  expect(fake.requests).toHaveLength(2);
});
