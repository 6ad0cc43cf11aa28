// The learner's own chat reads an answer, also over plain HTTP.

import { expect, type Page } from '@playwright/test';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { breakingCase, replyFor, whatIf } from '#lib/practice/model/reply.fixture.ts';
import { address, insecureHost } from '../../support/settings.ts';
import { otherPoint, replyToAll, verdict, verdictCard } from '../../support/site/answer-verdict.ts';
import { finishConversation, pickWay, pressInStep, stepTitle, writeReply } from '../../support/site/conversation.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

const { points } = rubricOf('booking');
const wasRead = 'Your chat read your words. It can be wrong.';

async function answer(page: Page, text: string, question = 'booking'): Promise<void> {
  await page.goto(`${address.replace('localhost', insecureHost)}/practice/${question}`);
  await page.getByRole('textbox').fill(text);
  await page.getByRole('button', { name: 'Done' }).tap();
  await finishConversation(page, undefined, 'findings');
}

async function copy(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Get a second opinion' }).tap();
  await expect(page.getByText('Copied. Paste it')).toBeVisible();
  await page.evaluate(() => document.body.appendChild(document.createElement('textarea')).focus());
  await page.keyboard.press('ControlOrMeta+V');
  return page.locator('body > textarea').evaluate((field: HTMLTextAreaElement) => {
    field.remove();
    return field.value;
  });
}

async function paste(page: Page, reply: string): Promise<void> {
  await page
    .getByLabel('Your chat’s reply')
    .fill(`Here you go:\n\`\`\`json\n${reply.replace(/"(.*?)"/g, '“$1”')}\n\`\`\`\nGood luck!`);
  await page.getByRole('button', { name: 'Use this reply' }).tap();
}

test('one tap copies the request, and the pasted reply settles the points', async ({ page }) => {
  await answer(page, 'A Redis lock.');
  expect(await page.evaluate(() => navigator.clipboard)).toBeUndefined();
  const request = await copy(page);
  expect(request).toContain('in one code block');
  expect(request).toMatch(/\n## The question\n.+\n## The requirements\n- .+\nA Redis lock\./s);

  // A phone may reload the page while the learner is in their chat.
  await page.reload();
  await paste(page, replyFor(request, {}, { answerId: 'answer-other' }));
  await expect(page.getByText('This reply is about another answer')).toBeVisible();
  await paste(page, replyFor(request, { 'no-lock-first': 'flawed', 'expiring-hold': 'flawed' }));
  for (const { ask } of points.slice(1, 5)) {
    await expect(stepTitle(page)).toHaveText(ask);
    await pressInStep(page, /^I said it aloud/);
  }
  await expect(stepTitle(page)).toHaveText(whatIf);
  await finishConversation(page);
  await expect(stepTitle(page)).toHaveText(`Now check ${points[3].topic}.`);
  await expect(verdictCard(page)).toContainText(`Your chat found this case${breakingCase}`);

  await page.getByRole('button', { name: 'Say it again' }).tap();
  await page.getByRole('textbox').fill('One update takes the seat only if it is still free.');
  await pressInStep(page, /^Done/);
  // The words that had the flaw are gone, so it is no longer shown, and its point is asked about.
  await expect(stepTitle(page)).toHaveText('Did your new answer say this?');
  await expect(verdictCard(page)).toContainText(points[3].advice);
  await expect(verdict(page)).not.toContainText(breakingCase);
  const newRequest = await copy(page);
  await paste(page, replyFor(request));
  await expect(page.getByText('an earlier version of yours')).toBeVisible();
  await paste(page, replyFor(newRequest));
  await expect(verdict(page)).toContainText(wasRead);
  await replyToAll(page, 'yes');
  await expect(stepTitle(page)).toHaveText('You now cover all five parts.');
});

test('the learner can write replies before and after a paste, and all that the chat found stays', async ({ page }) => {
  await answer(page, 'One update takes the seat only if it is still free.');
  const request = await copy(page);
  await pickWay(page, 'right');
  await writeReply(page, points[1].reply);
  await paste(page, replyFor(request, { 'no-lock-first': 'missing', 'expiring-hold': 'flawed' }));
  await expect(stepTitle(page)).toHaveText(points[2].ask);
  await writeReply(page, points[2].reply);
  await expect(stepTitle(page)).toHaveText(points[3].ask);
  await finishConversation(page);
  await expect(verdictCard(page)).toContainText(new RegExp(`Your chat \\w+ this case${breakingCase}`));
  await expect(otherPoint(page, points[0].label)).toContainText('Was this in your first answer?');
  // The chat has not seen the later replies.
  await expect(verdict(page)).toContainText('We checked your picks, not your words.');
});

test('a chat that finds a lock after all takes no verdict away', async ({ page }) => {
  await answer(page, 'The first request recomputes the value, and the others get the stale copy.', 'cache-stampede');
  const noLock = page.getByRole('button', { name: 'I use no lock' });
  while (!(await noLock.isVisible())) {
    await pickWay(page, 'right');
    await pressInStep(page, /^I said it aloud/);
  }
  await pressInStep(page, /^I use no lock/);
  await finishConversation(page);
  await paste(page, replyFor(await copy(page)));
  await expect(verdict(page)).toContainText(wasRead);
});

test('at the first pick, the navigation bar does not cover the copy button', async ({ page }) => {
  await page.goto('/practice/transfer');
  await page
    .getByRole('textbox')
    .fill(
      'One Postgres transaction does the debit and the credit. The debit matches only where the balance covers the amount. I update the lower account id first. The phone sends a transfer id that is unique in the same commit. No Redis is needed.',
    );
  await page.getByRole('button', { name: 'Done' }).tap();
  await finishConversation(page, undefined, 'findings');
  const isUncovered = (button: Element): boolean => {
    const { left, width, bottom } = button.getBoundingClientRect();
    return button.contains(document.elementFromPoint(left + width / 2, bottom - 1));
  };
  await expect.poll(() => page.getByRole('button', { name: 'Get a second opinion' }).evaluate(isUncovered)).toBe(true);
  await expect(stepTitle(page)).toBeInViewport({ ratio: 1 });
});
