// A card that has left the course stays with a learner who has studied it.
import { expect } from '@playwright/test';
import { cardById } from '#lib/node/course/cards.ts';
import { addressOf, placeNow } from '#lib/node/course/moved.ts';
import { gradeCard } from '../../support/answers/card.ts';
import { allSent } from '../../support/outbox.ts';
import { openReviewOf, storedCards } from '../../support/site/seeded-review.fixture.ts';
import { test } from '../../support/test.ts';

test('a retired card is graded offline, and its page and old anchor lead to its section', async ({ page, context }) => {
  const { id, question } = cardById('leases-definition')!;
  const userId = await openReviewOf(page, [{ id }]);
  const [before] = await storedCards(userId);
  await expect(page.getByRole('heading', { level: 2 })).toHaveText(question);
  await context.setOffline(true);
  await gradeCard(page, 'knew');
  await context.setOffline(false);
  await allSent(page);
  expect(await storedCards(userId)).toMatchObject([{ reps: before!.reps + 1 }]);

  const section = addressOf(placeNow('leases', id));
  await page.goto(`/review/cards/${id}`);
  await expect(page.getByRole('link', { name: 'Read about this' })).toHaveAttribute('href', section);
  await page.goto(`/lessons/leases#${id}`);
  await expect(page).toHaveURL(section);
});
