// The figures of the lessons, by mouse, touch and keyboard. figures.test.ts holds their words against the engine.
import { expect } from '@playwright/test';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { lessonBar } from '../../support/lesson-page.ts';
import { collectErrors, holdScripts, hydrated } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

const phone = { width: 390, height: 664 };
const figures = [
  ['ttl', 'common-mistakes', /30.s is too short/],
  ['pause', 'fencing', /finds its lock gone/],
  ['pause', 'trade-offs', /finds its lock gone/],
  ['majority', 'redlock-debate', /A has three of five/],
  ['debate', 'redlock-debate', /Ann gets one invoice/],
  ['failover', 'trade-offs', /only Redis had already said OK/],
  ['six', 'use-cases', /all six go wrong/],
];
const engineText = 'slow A keeps renewing';

function figureOn(page, id) {
  const figure = page.locator(`[data-figure=${id}]`);
  return {
    figure,
    sentence: figure.locator('[aria-live=polite]'),
    slider: (name) => figure.getByRole('slider', { name }),
  };
}

async function comeNear(page, id) {
  const found = figureOn(page, id);
  // The server's picture may be replaced meanwhile.
  await expect(() => found.figure.evaluate((one) => one.scrollIntoView({ block: 'center' }))).toPass();
  await expect(found.figure.locator('input:enabled').first()).toBeAttached();
  return found;
}

async function open(page, id, slug) {
  await page.goto(`/lessons/${slug}`);
  return comeNear(page, id);
}

async function middleOf(element) {
  const { x, y, width, height } = await element.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('each figure shows its opening picture and sentence, and no control', async ({ page }) => {
    for (const [id, slug, opening] of figures) {
      await page.goto(`/lessons/${slug}`);
      const { figure, sentence } = figureOn(page, id);
      await expect(figure.getByRole('img').first()).toBeVisible();
      await expect(sentence).toHaveText(opening);
      await expect(figure.locator('input:visible, button:visible:enabled')).toHaveCount(0);
    }
  });
});

test('each figure fits a phone in both themes, and nothing moves when its engine arrives', async ({ page }) => {
  // Seven pages, each with axe in two themes.
  test.slow();
  const errors = collectErrors(page);
  await page.setViewportSize(phone);
  for (const [id, slug, opening] of figures) {
    const arrive = await holdScripts(page, engineText);
    await page.goto(`/lessons/${slug}`, { waitUntil: 'domcontentloaded' });
    await page.evaluate(() => document.fonts.ready);
    const before = await figureOn(page, id).figure.boundingBox();
    arrive();
    const { figure, sentence } = await comeNear(page, id);
    await expect(sentence).toHaveText(opening);
    expect((await figure.boundingBox()).height, id).toBeCloseTo(before.height, 0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), id).toBe(phone.width);
    expect(await objectionsInBothThemes(page, { within: `[data-figure=${id}]` }), id).toEqual([]);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  }
  expect(errors).toEqual([]);
});

test('a figure loads only when the reader comes near, and says so if it cannot', async ({ page }) => {
  const asked = [];
  await page.route('**/*.js', async (route) => {
    const response = await route.fetch();
    if (!(await response.text()).includes(engineText)) return route.fulfill({ response });
    asked.push(route.request().url());
    return route.abort();
  });
  await page.goto('/lessons/common-mistakes', { waitUntil: 'networkidle' });
  const { figure, sentence } = figureOn(page, 'ttl');
  await hydrated(page.locator('#demo'));
  expect(asked).toEqual([]);

  await figure.scrollIntoViewIfNeeded();
  await expect(page.locator('#demo').getByRole('alert')).toContainText('could not load');
  await expect(sentence).toHaveText(/too short/);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('the TTL redraws while the mouse drags it, and the heartbeat repaints its track', async ({ page }) => {
  const { figure, sentence, slider } = await open(page, 'ttl', 'common-mistakes');
  const knob = await middleOf(figure.locator('[data-knob]'));
  const { height } = await figure.boundingBox();
  await page.mouse.move(knob.x, knob.y);
  await page.mouse.down();
  for (const [zone, words] of [
    ['both', /fails on both days/],
    ['too long', /is too long/],
    ['too short', /is too short/],
  ]) {
    await page.mouse.move((await middleOf(figure.locator('[data-zone]', { hasText: zone }))).x, knob.y, { steps: 3 });
    await expect(sentence).toHaveText(words);
    await expect(figure.locator('[data-zone=current]')).toHaveText(zone);
    expect((await figure.boundingBox()).height).toBe(height);
  }
  await page.mouse.up();
  await expect(slider('TTL')).toBeFocused();

  await figure.getByRole('switch').click();
  await expect(figure.locator('[data-zone]')).toHaveText(['right', 'too long']);
  await expect(sentence).toHaveAttribute('data-said', 'held');
});

test.describe('on a touch screen', () => {
  test.use({ viewport: phone, hasTouch: true, isMobile: true });

  async function swipe(page, from, by) {
    const session = await page.context().newCDPSession(page);
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    for (const share of [0.25, 0.5, 0.75, 1]) {
      const touchPoints = [{ x: from.x + share * by.x, y: from.y + share * by.y }];
      await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  }

  test('a finger moves and stretches the pause, and a swipe upwards only scrolls', async ({ page }) => {
    const { figure, sentence, slider } = await open(page, 'pause', 'fencing');
    const handle = (id) => middleOf(figure.locator(`[data-handle=${id}]`));
    await swipe(page, await handle('start'), { x: 35, y: 0 });
    await expect(sentence).toHaveText(/saves over B’s €50/);
    await swipe(page, await handle('lasts'), { x: -120, y: 0 });
    await expect(slider('Length')).toHaveValue('12');
    await expect(sentence).toHaveText(/Ann gets her €170/);

    const start = await slider('Start').inputValue();
    const top = await page.evaluate(() => scrollY);
    await swipe(page, await handle('start'), { x: 2, y: -120 });
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(top);
    await expect(slider('Start')).toHaveValue(start);
  });

  test('taps make two majorities, and show what a lock does to the six use cases', async ({ page }) => {
    const { figure, sentence } = await open(page, 'majority', 'redlock-debate');
    await figure.getByRole('button', { name: 'Redis 3 forgets' }).tap();
    await expect(figure.getByRole('radio', { name: 'Clock jump' })).toBeChecked();
    await expect(sentence).toHaveText(/both have a majority/);
    await figure.getByRole('button', { name: 'A reaches Redis 4' }).tap();
    await expect(sentence).toHaveText(/A still has three/);

    const six = await open(page, 'six', 'use-cases');
    await six.figure.getByRole('radio', { name: 'A lock' }).tap();
    await expect(six.sentence).toHaveText(/One fault breaks all six/);
    await expect(six.figure.locator('[data-thing=harmful]')).toHaveCount(6);
    await six.figure.getByRole('radio', { name: 'The real fix' }).tap();
    await expect(six.figure.locator('[data-thing=harmful]')).toHaveCount(0);
  });
});

test('the keyboard reaches a figure that was never near, and moves it', async ({ page }) => {
  await page.goto('/lessons/trade-offs');
  const { figure, sentence, slider } = figureOn(page, 'failover');
  await hydrated(figure.locator('..'));
  await page.keyboard.press('Tab');
  await slider('Moment of the crash').press('ArrowRight');
  await expect(slider('Moment of the crash')).toHaveAttribute('aria-valuetext', '3.6 seconds');
  await expect(figure.locator('[data-knob]')).toHaveCSS('outline-style', 'solid');
  await page.keyboard.press('End');
  await expect(sentence).toHaveText(/both keep B out/);
});

test('in an evening, a figure shares a screen with its lead-in, and its keys do not leave it', async ({ page }) => {
  const href = '/lessons/redlock-debate';
  const step = { kind: 'lesson', id: 'redlock-debate', title: 'Read', name: 'Redlock', href };
  await beginEveningWith(page, { ...step, passages: ['pauses-and-restarts'] });
  await page.setViewportSize(phone);
  await page.goto(href);
  await expect(lessonBar(page)).toBeAttached();
  const { figure, sentence, slider } = await comeNear(page, 'debate');
  await expect(page.getByText(/Drag a pause/)).toBeVisible();
  await slider('Start of the pause').press('End');
  await page.keyboard.press('ArrowLeft');
  await expect(sentence).toHaveText(/two invoices/);

  await lessonBar(page).getByRole('button', { name: 'Continue' }).click();
  await expect(figure).toBeHidden();
});

test('a shared run of the demo that a figure has replaced opens on the demo’s own page', async ({ page }) => {
  await page.goto('/lessons/common-mistakes?on=long&do=crash@5&demo=long-ttl#demo');
  await expect(page).toHaveURL(/\/demos\/live\/long-ttl\?on=long&do=crash@5/);
});

test('each lesson with a figure has an open picture to work within two screens of a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  for (const slug of new Set(figures.map(([, lesson]) => lesson))) {
    await page.goto(`/lessons/${slug}`);
    const controls = page.locator('[data-lesson-text] :is(figure, .chapter-demo, label) :is(button, input, textarea)');
    expect((await controls.visible().first().boundingBox()).y, slug).toBeLessThan(1600);
  }
});

test('on a phone, a summary plays a failure from its first screen, and Close leads back to that row', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  for (const [slug, ending] of [
    ['redlock-debate', /clock jumps/],
    ['trade-offs', /primary dies/],
    ['common-mistakes', /stays locked out/],
  ]) {
    await page.goto(`/lessons/${slug}`);
    const watch = page
      .getByRole('table')
      .first()
      .getByRole('button', { name: /^Watch/ })
      .first();
    const run = page.getByRole('region', { name: /^The demo: / });
    await hydrated(watch);
    await expect(watch).toBeInViewport({ ratio: 1 });
    await watch.click();
    await expect(run.getByRole('status')).toHaveText(ending);
    await expect(run.getByRole('img')).toBeInViewport({ ratio: 1 });
    await run.getByRole('button', { name: 'Close' }).click();
    await expect(watch).toBeInViewport();
  }
});

test('on a phone, Fencing and Use cases have something to press within two screens', async ({ page }) => {
  await page.setViewportSize(phone);
  for (const slug of ['fencing', 'use-cases']) {
    await page.goto(`/lessons/${slug}`);
    const controls = page.locator('[data-lesson-text] :is(button, input, textarea)');
    expect((await controls.visible().first().boundingBox()).y, slug).toBeLessThan(2 * phone.height);
  }
});
