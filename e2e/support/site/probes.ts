// Completes a design and answers its probes rightly, from the attempt that the site has stored.
import { expect, type Page } from '@playwright/test';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { detailsOf } from '#lib/practice/interview/details.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { probesOf } from '#lib/practice/interview/probes.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { endDoublePress, type InputMethod } from '../input-methods.ts';

async function storedAttempt(page: Page): Promise<readonly [Rubric, Interview]> {
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  // Only the browser knows the names of the test hosts.
  const { tables } = await page.evaluate(async () => (await fetch('/api/export/data.json')).json());
  const { questionId, interview } = tables.Attempt.find(({ id }: { id: string }) => page.url().includes(id));
  return [rubricOf(questionId), interview];
}

export async function replyToProbes(page: Page, press: InputMethod): Promise<void> {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Your design, as I understood it');
  for (const { point, way } of detailsOf(...(await storedAttempt(page))))
    if (!way) await page.locator(`input[name="${point.id}"][value="${point.ways[0]!.id}"]`).check();
  for (const [at, { right }] of probesOf(...(await storedAttempt(page))).entries()) {
    const probe = page.getByRole('group', { name: `Interviewer’s question ${at + 1}` });
    await press(page, probe.getByRole('button', { name: right.toLocaleString('en').replace('-', '−'), exact: true }));
    await endDoublePress(page);
  }
}
