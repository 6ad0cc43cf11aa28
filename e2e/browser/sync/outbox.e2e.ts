// All that a learner does outlasts its tab while the server is away, and a save that fails says so.
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { dayMs } from '#lib/time.ts';
import { answerQuestion, optionIn } from '../../support/answers/question.ts';
import { hydrated } from '../../support/scripts.ts';
import { currentStep, pressInStep } from '../../support/site/conversation.ts';
import { viewerOf } from '../../support/site/given-work.ts';
import { withDatabase } from '../../support/site/seeded-review.fixture.ts';
import { startDeck } from '../../support/site/stored-work.fixture.ts';
import { test } from '../../support/test.ts';

const button = (page: Page, name: RegExp | string) => page.getByRole('button', { name }).first();
const notice = (page: Page, text: string) => page.getByRole('alert').filter({ hasText: text });
const stopSaves = (context: BrowserContext) => context.route('/api/reviews', (route) => route.abort());

async function press(page: Page, name: RegExp | string): Promise<void> {
  await button(page, name).scrollIntoViewIfNeeded();
  await hydrated(button(page, name));
  await button(page, name).click();
}

async function comeBack(context: BrowserContext): Promise<Page> {
  for (const tab of context.pages()) await tab.close();
  await context.unrouteAll();
  const page = await context.newPage();
  await page.goto('/lessons');
  return page;
}

test('a step that one tab could not send outlasts the progress of a second tab', async ({ page, context }) => {
  await page.goto('/plan');
  await press(page, /^Plan my evenings/);
  await press(page, /^Start/);
  await page.waitForURL(/lessons/);
  const second = await context.newPage();
  await second.goto(page.url());
  await hydrated(button(second, /^Skip reading/));
  await stopSaves(context);
  await press(page, /^Skip reading/);
  await expect(page.getByRole('region', { name: 'Tonight' })).toContainText('Not saved yet');
  await button(second, /^Continue/).click();
  const back = await comeBack(context);
  await expect.poll(async () => (await (await back.request.get('/api/tonight')).json()).steps[0].state).toBe('moved');
});

test('a quiz answer outlasts its tab', async ({ page, context }) => {
  const userId = await startDeck(page);
  await page.goto('/quiz/history?q=history-pause-no-fence-refused&seed=5');
  await stopSaves(context);
  await hydrated(optionIn(page, 0));
  await answerQuestion(page, 0);
  await expect(notice(page, 'Not saved yet, but kept on this device.')).toBeInViewport();
  await comeBack(context);
  await expect.poll(() => withDatabase((db) => db.quizAnswer.count({ where: { userId } }))).toBe(1);
});

test('the moves of an interview outlast their tab', async ({ page, context }) => {
  await page.goto('/practice/booking');
  await page.getByRole('main').getByRole('textbox').fill('I take a redis lock on the seat and then write the booking.');
  await press(page, /^Done/);
  await expect(currentStep(page)).toBeVisible();
  await stopSaves(context);
  await hydrated(currentStep(page).getByRole('textbox'));
  await currentStep(page).getByRole('textbox').fill('No idea');
  for (const name of [/^Reply/, /^I left it out/, /^Continue/, /^I said it aloud/]) await pressInStep(page, name);
  await expect(notice(page, 'Not saved yet')).toBeVisible();
  const userId = await viewerOf(page);
  await comeBack(context);
  const saved = () => withDatabase((db) => db.attempt.findFirstOrThrow({ where: { userId } }));
  await expect
    .poll(async () => JSON.parse((await saved()).interview))
    .toMatchObject({ replies: [{ turn: { text: 'No idea' } }, { turn: null }], picks: [{}], stage: 'follow-up' });
});

const failures = [
  ['an error of the server', { status: 500, body: 'Internal Server Error' }, 'Not saved yet'],
  ['a page of a proxy', { status: 200, body: '<h1>Sign in to the Wi-Fi</h1>' }, 'Not saved yet'],
  ['another user’s session', { json: { kind: 'somebody-else' } }, 'sign in to the account'],
  ['a refusal', { json: { kind: 'answered', answers: [{ kind: 'bad-input' }] } }, 'Your reading was not saved'],
] as const;

for (const [cause, answer, text] of failures) {
  test(`a save that meets ${cause} tells the learner`, async ({ page }) => {
    await page.route('/api/reviews', (route) => route.fulfill(answer));
    await page.goto('/lessons/leases');
    await press(page, 'Mark as read');
    await expect(notice(page, text)).toBeInViewport();
  });
}

test('a browser that can neither send nor store a save says so', async ({ page, context }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await stopSaves(context);
  await page.goto('/lessons/leases');
  await press(page, 'Mark as read');
  await expect(notice(page, 'Keep this page open')).toBeInViewport();
});

const failPosts = (page: Page, address: string) =>
  page.route(address, (route) => (route.request().method() === 'POST' ? route.abort() : route.continue()));

test('forms that could not be sent say so and keep what was chosen', async ({ page }) => {
  await failPosts(page, '/sign-up');
  await page.goto('/sign-up');
  await hydrated(button(page, 'Create the account'));
  await page.getByLabel('E-mail').fill('ada@example.org');
  await page.getByLabel('Password').fill('a long enough password');
  await press(page, 'Create the account');
  await expect(notice(page, 'Not saved')).toBeVisible();
  await expect(page.getByLabel('E-mail')).toHaveValue('ada@example.org');

  await failPosts(page, '/plan');
  await page.goto('/plan');
  await hydrated(button(page, /^Plan my evenings/));
  const date = new Date(Date.now() + 40 * dayMs).toISOString().slice(0, 10);
  await page.getByLabel('Date', { exact: true }).fill(date);
  await page.getByText('Staff', { exact: true }).click();
  await press(page, /^Plan my evenings/);
  await expect(notice(page, 'Not saved')).toBeVisible();
  await expect(page.getByLabel('Date', { exact: true })).toHaveValue(date);
  await expect(page.getByRole('radio', { name: 'Staff' })).toBeChecked();
  await page.unrouteAll();
  await press(page, /^Plan my evenings/);
  await expect(page.getByRole('heading', { level: 1, name: /^Tonight/ })).toBeVisible();
});

test('without the server, an evening stays on its page', async ({ page, context }) => {
  await page.goto('/plan');
  await press(page, /^Plan my evenings/);
  await press(page, /^Start/);
  await page.waitForURL(/lessons/);
  await hydrated(button(page, /^Skip reading/));
  const lesson = page.url();
  await context.route('**', (route) => route.abort());
  await press(page, /^Skip reading/);
  await expect(page.getByRole('region', { name: 'Tonight' })).toContainText('No connection');
  await context.unrouteAll();
  await page.keyboard.press('n');
  await expect(page).not.toHaveURL(lesson);
});
