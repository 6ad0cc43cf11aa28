// `npm run screenshots`: takes the README's moving picture and those of a phone, on a new, empty site.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { chromium, expect, type Page } from '@playwright/test';
import { buildSite, prepareCommand } from '#lib/node/install/prepare.mjs';
import { answerQuiz } from '../support/answers/question.ts';
import { allSent } from '../support/outbox.ts';
import { paceBrowser } from '../support/pace.ts';
import { findProgram } from '../support/programs.ts';
import { hydrated } from '../support/scripts.ts';
import { finishConversation, pressInStep } from '../support/site/conversation.ts';
import { root, startSite } from '../support/site/own-site.ts';
import { passTemplate } from '../support/site/template.ts';
import { becomeVisitor } from '../support/visitor.ts';
import { filmLiveDemo } from './film.ts';

const pictures = path.join(root, 'content', 'pictures');

const answer =
  'A timeout does not tell me whether the card was charged. ' +
  'So I send an idempotency key, made of the order id and today’s date.';
const reply = 'The call that timed out may have charged the card. The 500 failed, so I can retry it.';

async function capture(page: Page, name: string): Promise<void> {
  await page.evaluate(() => document.fonts.ready);
  await page.screenshot({ path: path.join(pictures, `${name}.png`) });
}

const quizIds = ['seat-14a-case-row', 'redis-case-payout', 'redis-quiz-host-name', 'fencing-case-etcd'];

/** Only the last answer is wrong. */
async function takeQuiz(page: Page): Promise<void> {
  await page.goto(`/quiz?seed=1&n=${quizIds.length}&ask=${quizIds.join('.')}`);
  for (const id of quizIds) {
    await answerQuiz(page, id, id !== quizIds.at(-1));
    await page.getByRole('button', { name: /^(Continue|See the result)/ }).click();
  }
  await allSent(page);
}

async function walk(page: Page): Promise<void> {
  const press = (name: RegExp): Promise<void> => page.getByRole('button', { name }).click();
  await page.goto('/');
  await capture(page, 'home');
  await takeQuiz(page);
  await capture(page, 'quiz');
  await page.goto('/progress');
  await capture(page, 'progress');

  await page.goto('/plan');
  await press(/^Plan my evenings/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Tonight/);
  await capture(page, 'evening');

  // A learner without a plan is judged on all points, also on those that tonight would not teach yet.
  await becomeVisitor(page);
  await page.goto('/practice/payments');
  await hydrated(page.getByRole('textbox'));
  await page.getByRole('textbox').fill(answer);
  await press(/^Done/);
  await hydrated(page.getByLabel('Your reply'));
  await page.getByLabel('Your reply').fill(reply);
  await pressInStep(page, /^Reply/);
  await finishConversation(page, undefined, 'findings');
  await capture(page, 'judged-answer');

  await page.goto('/practice/leader/build');
  await passTemplate(page, 'leader');
  await page.getByText('See it survive the faults').click();
  await expect(page.locator('[data-story]')).toBeVisible({ timeout: 30_000 });
  await page.locator('[data-story]').evaluate((story) => story.scrollIntoView({ block: 'center' }));
  await capture(page, 'attack');
}

await prepareCommand();
await buildSite();
mkdirSync(pictures, { recursive: true });
const browser = paceBrowser(await chromium.launch({ executablePath: findProgram('chromium') }));
const data = mkdtempSync(path.join(tmpdir(), 'fencepost-'));
const site = await startSite(path.join(data, 'site.db'));
try {
  const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };
  await walk(await browser.newPage({ ...phone, baseURL: site.address, reducedMotion: 'reduce' }));
  const laptop = await browser.newPage({ baseURL: site.address, reducedMotion: 'reduce' });
  await filmLiveDemo(laptop, path.join(pictures, 'live-demo.gif'));
} finally {
  await Promise.all([browser.close(), site.stop()]);
  rmSync(data, { recursive: true });
}
