// The live demo of each chapter, on a small phone. The five locks are in five-locks.e2e.ts.
import { expect } from '@playwright/test';
import { chaptersWithDemo, demoOfChapter } from '#content/live/index.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { screensOf } from '#lib/node/course/mdx/screens.ts';
import { answerQuestion, optionIn, questionsSaying } from '../../support/answers/question.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { lessonBar } from '../../support/lesson-page.ts';
import { liveDemoOn, misplacedIn } from '../../support/live-demo.ts';
import { readyOffline, test as withNetwork } from '../../support/network.ts';
import { collectErrors, holdScripts, hydrated } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

const liveDemos = chaptersWithDemo.map((slug) => ({ ...demoOfChapter(slug), slug })).filter(({ rows }) => !rows);
const phone = { width: 390, height: 664 };
const broken = 'Broken. Which switch prevents it?';
const helped = 'That helped. Can you still break it?';
const cured = 'Fixed. This design holds.';
/** The switch that cures the fault of each demo's first button, and the heading after it. */
const cures = {
  'seat-14a': ['Conditional update', cured],
  sql: ['Same order', cured],
  idempotency: ['Idempotency key', cured],
  redis: ['Expiry', helped],
  fencing: ['Fencing token', cured],
  'redlock-debate': ['Monotonic clock', 'That helped. Which case still breaks it?'],
  'leader-election': ['Epoch', cured],
  'use-cases': ['Unique row', cured],
  sagas: ['Undo', helped],
  scale: ['Waiting room', cured],
};
const choiceHolds = 'Your choice holds. Now switch it off.';
const choiceBroke = 'Your choice broke. Which switch helps?';

async function openDemo(page, address, reducedMotion = 'reduce') {
  await page.setViewportSize(phone);
  await page.emulateMedia({ reducedMotion });
  await page.goto(`/lessons/${address}#demo`);
  const parts = liveDemoOn(page);
  await hydrated(parts.time);
  return parts;
}

for (const { slug: id, buttons, verdicts } of liveDemos) {
  test(`${id}: in an evening, the keyboard breaks and cures it, and each try runs within the screen`, async ({
    page,
  }) => {
    const screens = screensOf(lessonBySlug(id).tree);
    const withDemo = screens.find(({ decision }) => decision === 'demo');
    const dealt = screens.filter(({ passage }) => passage === withDemo.passage);
    const errors = collectErrors(page);
    // The server does not know this made-up evening, and its refusal of the first try would show as a notice.
    await page.route('**/api/reviews', (route) => route.fulfill({ json: { answers: [{ kind: 'saved' }] } }));
    await beginEveningWith(page, {
      kind: 'lesson',
      id,
      title: 'Read',
      name: id,
      href: `/lessons/${id}`,
      passages: [withDemo.passage],
    });
    const { demo, heading, sentence, time, button, toggle } = await openDemo(page, id);
    await expect(lessonBar(page)).toContainText(`${dealt.indexOf(withDemo) + 1} of ${dealt.length}`);
    await time.press('End');
    await button(buttons[0].name).press('Enter');
    await expect(button('Share')).toBeVisible();
    await expect(heading).toHaveText(`${buttons[0].event} at ${buttons[0].usualAt / 1000} s.`);
    if (buttons[0].kind === 'pause') {
      await time.press('End');
      await button('Wake A').press('Enter');
    }
    while (await button('Next').isEnabled()) {
      await button('Next').press('Enter');
      expect(await misplacedIn(demo)).toEqual([]);
    }
    await expect(heading).toHaveText(verdicts?.broken ?? broken);
    await expect(sentence).toHaveAttribute('aria-live', 'polite');
    await expect(demo.getByRole('listitem').last()).toContainText(await sentence.innerText());
    // All demos are made of the same parts, but for the first one's crowd.
    if (['seat-14a', 'fencing'].includes(id))
      expect(await objectionsInBothThemes(page, { within: '#demo' })).toEqual([]);
    const [cure, verdict] = cures[id];
    await toggle(cure).press('Space');
    await expect(heading).toHaveText(verdict);
    expect(await misplacedIn(demo)).toEqual([]);

    const ways = page.getByRole('group', { name: /closest/, includeHidden: true }).locator('button');
    for (const way of await ways.all()) {
      await lessonBar(page).getByRole('button', { name: 'Back' }).press('Enter');
      await way.press('Enter');
      const isRight = (await way.textContent()).endsWith('holds');
      await expect(heading).toHaveText(isRight ? choiceHolds : choiceBroke);
      await expect(demo.locator('[data-store=harmed]').first()).toBeAttached({ attached: !isRight });
      expect(await misplacedIn(demo)).toEqual([]);
    }
    expect(errors).toEqual([]);
  });
}

test('it waits without the engine until it is in sight, plays on a press, and stops when it leaves', async ({
  page,
}) => {
  const scripts = [];
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text().catch(String)));
  const hasEngine = async () => (await Promise.all(scripts)).some((text) => text.includes('only-owner-releases'));
  await page.setViewportSize(phone);
  await page.clock.install();
  await page.goto('/lessons/fencing', { waitUntil: 'networkidle' });
  const { demo, time, sentence, button } = liveDemoOn(page);
  await hydrated(time);
  await page.clock.runFor(3000);
  expect(await hasEngine()).toBe(false);
  await demo.scrollIntoViewIfNeeded();
  await expect.poll(hasEngine).toBe(true);
  await expect(sentence).toContainText('They took turns');
  await button('Replay').click();
  await expect(sentence).toContainText('A reads €100');
  await page.evaluate(() => scrollTo(0, 0));
  await expect(demo).not.toBeInViewport();
  await expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBe(0);
  const left = await time.inputValue();
  await page.clock.runFor(3000);
  await expect(time).toHaveValue(left);
  expect(Number(left)).toBeLessThan(30);
});

test('a fault strikes at its usual moment, “Wake A” counts at the touch, and a switch answers at once', async ({
  page,
}) => {
  await page.clock.install();
  const { heading, time, sentence, button, toggle } = await openDemo(page, 'fencing', 'no-preference');
  await button('Freeze A').click();
  await expect(heading).toHaveText('A freezes at 8 s.');
  // On a busy machine, that moment may have passed before the clock hears of it.
  await expect(async () => page.clock.pauseAt((await page.evaluate(() => Date.now())) + 1000)).toPass();
  await button('Wake A').dispatchEvent('pointerdown');
  const touched = await time.inputValue();
  await page.clock.runFor(300);
  await button('Wake A').dispatchEvent('click');
  await expect(sentence).toContainText('A wakes up');
  await expect(time).toHaveValue(touched);
  await toggle('Fencing token').dispatchEvent('click');
  await expect(sentence).toHaveAttribute('data-said', 'held');
  await button('Replay').dispatchEvent('click');
  await expect(time).toHaveValue('0');
  // A touch without a press lets the run go on.
  await button('Freeze A').dispatchEvent('pointerdown');
  await page.clock.resume();
  await expect(time).not.toHaveValue('0');
});

test('a fault strikes where Back has put the time, and “Undo faults” returns to the good day', async ({ page }) => {
  const { heading, sentence, time, button } = await openDemo(page, 'fencing');
  while (Number(await time.inputValue()) > 5) await button('Back').click();
  await button('Crash A').click();
  await expect(heading).toHaveText(/^A crashes at 2(\.1)? s\.$/);
  await button('Undo faults').click();
  await expect(sentence).toContainText('They took turns');
});

test('on a phone, no other answer stands above the verdict on a try', async ({ page }) => {
  const { heading } = await openDemo(page, 'sagas');
  await page.getByRole('button', { name: /^Save each step/ }).click();
  await expect(heading).toHaveText(choiceHolds);
  // The page shows from the line of the contents down.
  const line = await page.getByRole('navigation', { name: 'Contents' }).boundingBox();
  const other = await page.getByText('Hold a distributed lock around the three calls').boundingBox();
  expect(other.y + other.height).toBeLessThanOrEqual(line.y + line.height);
});

test('a link that cannot be read says so, and the search finds no harm in a safe design', async ({ page }) => {
  const { heading, button, toggle } = await openDemo(page, 'fencing?do=%3Cb%3E');
  await expect(heading).toHaveText('The demo in this link cannot be read.');
  await toggle('Fencing token').click();
  await expect(toggle('Fencing token')).toBeChecked();
  await button('Break it for me').click();
  await expect(heading).toHaveText(/^The search finds no harm/);
});

test('the good day shows before any script, and an early press counts', async ({ page }) => {
  const release = await holdScripts(page);
  await page.goto('/lessons/fencing#demo', { waitUntil: 'commit' });
  const { demo, button } = liveDemoOn(page);
  await expect(demo.locator('[data-label]', { hasText: '€170' })).toBeVisible();
  expect((await demo.boundingBox()).width).toBe(1000);
  await button('Freeze A').click();
  release();
  await expect(button('Wake A')).toBeVisible();
});

/** React has started, but cannot take the page over without the demo's script. Returns how to release that. */
async function openWithoutDemoScript(page) {
  const release = await holdScripts(page, 'Stop searching');
  await page.goto('/lessons/fencing', { waitUntil: 'domcontentloaded' });
  await page.waitForFunction(() => Object.keys(document).some((key) => key.startsWith('__reactContainer')));
  return async () => {
    await expect(page.locator('next-route-announcer')).toHaveCount(0);
    release();
  };
}

test('“Mark as read” counts while only the demo’s script is missing', async ({ page }) => {
  const release = await openWithoutDemoScript(page);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await release();
  await expect(page.getByText('You have read this page.')).toBeVisible();
});

test('a switch flips once if it is pressed while only the demo’s script is missing', async ({ page }) => {
  const release = await openWithoutDemoScript(page);
  const toggle = liveDemoOn(page).toggle('Fencing token');
  await toggle.click();
  await release();
  await expect(toggle).toBeChecked();
});

test('an answer is checked if it is given while only the demo’s script is missing', async ({ page }) => {
  const release = await openWithoutDemoScript(page);
  const question = questionsSaying(page, 'Choose one').last();
  await answerQuestion(question, -1);
  await release();
  await expect(question.getByText(/^(Right|Wrong)(: .*)?\.$/)).toBeVisible();
  await expect(optionIn(question, -1)).toHaveAttribute('aria-current', 'true');
});

// content/live has a test that searches every demo, and operation/next.e2e.ts shows that all their scripts are stored.
withNetwork('offline, the search breaks a demo, and the five locks and a figure answer', async ({ page, network }) => {
  withNetwork.setTimeout(180_000);
  await page.goto('/lessons');
  await readyOffline(page);
  network.cut();
  for (const { id, slug } of [liveDemos[0], liveDemos.at(-1)]) {
    const { heading, button } = await openDemo(page, `${slug}?on=&demo=${id}`);
    await button('Break it for me').click();
    await expect(heading, id).toHaveText(/^(Broken|Redlock broke)/, { timeout: 30_000 });
  }
  const { button } = await openDemo(page, 'trade-offs');
  await button('Kill a server').click();
  await expect(button('Kill a server')).toHaveAttribute('aria-pressed', 'true');

  await page.goto('/lessons/common-mistakes');
  const figure = page.locator('[data-figure=ttl]');
  // The stored picture may be replaced meanwhile.
  await expect(() => figure.evaluate((one) => one.scrollIntoView({ block: 'center' }))).toPass();
  await expect(figure.locator('input:enabled').first()).toBeAttached();
  await figure.getByRole('slider', { name: 'TTL' }).press('End');
  await expect(figure.locator('[aria-live=polite]')).toHaveText(/120.s is too long/);
});
