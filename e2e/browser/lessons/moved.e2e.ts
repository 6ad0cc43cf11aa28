// Former addresses of lessons lead to their text, also on another page. lib/node/course/moved.test.ts checks them all.
import { expect } from '@playwright/test';
import { chapterRows } from '../../support/chapter-list.ts';
import { hydrated } from '../../support/scripts.ts';
import { openReviewOf, withDatabase } from '../../support/site/seeded-review.fixture.ts';
import { test } from '../../support/test.ts';

for (const [former, slug, anchor] of [
  ['spanner', 'other-services', 'spanner'],
  ['options#zookeeper', 'leader-election', 'the-zookeeper-lock'],
  // Two removed lessons had this anchor.
  ['hazelcast#when-the-holder-crashes', 'other-services', 'hazelcast'],
  ['redis#redis-stampede', 'caches', 'redis-stampede'],
  // This question has left the page for the chapter's quiz.
  ['sql#sql-quiz-slow-call', 'sql', 'where-a-row-lock-does-nothing'],
  ['fencing#the-story-33-34-35', 'fencing', 'a-paused-holder-wakes-up'],
]) {
  test(`/lessons/${former} leads to its text, and Back leaves it`, async ({ page }) => {
    await page.goto('/icon.svg');
    await page.goto(`/lessons/${former}`, { waitUntil: 'commit' });
    await expect(page).toHaveURL(`/lessons/${slug}#${anchor}`);
    await expect(page.locator(`#${anchor}`)).toBeInViewport();
    await page.goBack();
    await expect(page).toHaveURL('/icon.svg');
  });
}

test('the former page of each use case leads to its section', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/use-cases/file');
  const section = page.getByRole('heading', { level: 2, name: /^Files/ });
  await hydrated(section);
  await expect(section).toBeInViewport();
  for (const id of ['booking', 'payments', 'leader', 'cron', 'rate-limit']) {
    const { location } = (await page.request.get(`/use-cases/${id}`, { maxRedirects: 0 })).headers();
    const heading = page.locator(location.replace('/lessons/use-cases', 'h2'));
    await expect(heading).toHaveText(new RegExp(`^${id.replace('-', ' ')}`, 'i'));
  }
});

test('a read mark of the lesson redlock shows at The Redlock debate', async ({ page }) => {
  const userId = await openReviewOf(page, []);
  await withDatabase((db) => db.lessonRead.create({ data: { userId, slug: 'redlock', at: new Date() } }));
  await page.goto('/lessons');
  // Its sections on the nightly job stand in Use cases.
  await expect(chapterRows(page, 'partly read')).toHaveText([/The Redlock debate/, /Use cases/]);
});

test('no former anchor shows or repeats an id of the page that takes in the most', async ({ page }) => {
  await page.goto('/lessons/alternatives');
  await expect(page).toHaveURL('/lessons/use-cases#when-can-the-store-replace-the-lock');
  await expect(page.getByRole('link', { name: 'This part has moved' })).toHaveCount(0);
  const ids = await page.locator('[id]').evaluateAll((all) => all.map(({ id }) => id));
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
});

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false });

  test('a former anchor shows a link to its text', async ({ page }) => {
    await page.goto('/lessons/options#zookeeper');
    await page.getByRole('link', { name: 'This part has moved' }).click();
    await expect(page.getByRole('heading', { name: 'The ZooKeeper lock' })).toBeInViewport();
  });
});
