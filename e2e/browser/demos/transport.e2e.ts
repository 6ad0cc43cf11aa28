// Every run that can be played has the same transport bar, with the same keys.
import { expect, type Locator, type Page } from '@playwright/test';
import { barButton } from '../../support/demo-page.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

const places = {
  'a live demo': '/demos/live/fencing',
  'a chapter': '/lessons/fencing#demo',
  'a reference lesson': '/lessons/sealing',
  'the first minute': '/demos/47-tickets',
  'the playground': '/demos/pause-no-fence',
  'a puzzle': '/demos/break/paused-holder',
};

async function open(page: Page, address: string): Promise<{ player: Locator; time: Locator; said: Locator }> {
  await page.goto(address);
  for (const skip of await page.locator('[data-demo] summary:visible', { hasText: 'Skip' }).all()) await skip.click();
  const player = page.locator('[data-player]:visible').first();
  const time = player.getByRole('slider', { name: 'Time' });
  await hydrated(time);
  await player.scrollIntoViewIfNeeded();
  return { player, time, said: player.locator('..').locator('[data-said]') };
}

for (const [place, address] of Object.entries(places)) {
  test(`in ${place}, the run opens finished and waits, and buttons, keys and the axis move it alike`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.clock.install();
    const { player, time, said } = await open(page, address);
    const end = await time.getAttribute('max');
    await page.clock.runFor(5000);
    await expect(time).toHaveValue(end);
    await expect(player.locator('[data-transport] button')).toHaveText(['Replay', 'Back', 'Next']);
    await expect(barButton(player, 'Next')).toHaveAttribute('aria-disabled', 'true');

    const ending = await said.textContent();
    await barButton(player, 'Back').click();
    await expect(said).not.toHaveText(ending);
    const before = await time.inputValue();
    await page.keyboard.press('ArrowRight');
    await expect(said).toHaveText(ending);
    await page.keyboard.press('ArrowLeft');
    await expect(time).toHaveValue(before);
    await page.keyboard.press('Home');
    await expect(time).toHaveValue('0');
    await time.press('End');
    await expect(time).toHaveValue(end);

    // The knob has the focus ring, three pixels wide.
    for (const key of ['Home', 'ArrowRight', 'End']) {
      await page.keyboard.press(key);
      const covered = await player.evaluate((element) => {
        const knob = element.querySelector('[data-knob]');
        const ring = knob.getBoundingClientRect();
        const meets = (box) =>
          box.left < ring.right + 3 &&
          ring.left - 3 < box.right &&
          box.top < ring.bottom + 3 &&
          ring.top - 3 < box.bottom;
        const labels = [...element.querySelectorAll('[data-label], [data-tick]')];
        const texts = labels.filter((one) => meets(one.getBoundingClientRect())).map((one) => one.textContent);
        return { ring: getComputedStyle(knob).outlineWidth, texts };
      });
      expect(covered).toEqual({ ring: '2px', texts: [] });
    }

    const knob = await player.locator('[data-knob]').boundingBox();
    await page.mouse.move(knob.x + 7, knob.y + 7);
    await page.mouse.down();
    await page.mouse.move(20, knob.y + 7, { steps: 4 });
    await page.mouse.up();
    await expect(time).toHaveValue('0');

    await time.press('End');
    await page.keyboard.press('Space');
    await expect(barButton(player, 'Stop')).toBeVisible();
    await expect(async () => {
      await page.clock.runFor(5000);
      expect(await time.inputValue()).toBe(end);
    }).toPass({ intervals: [0] });
    await expect(barButton(player, 'Replay')).toBeVisible();
  });
}

test('with reduced motion, Replay goes to the start, and waits for Next', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const address of [places['a live demo'], places['the playground']]) {
    const { player, time } = await open(page, address);
    await barButton(player, 'Replay').click();
    await expect(time).toHaveValue('0');
    await expect(player.locator('[data-transport] button')).toHaveText(['Replay', 'Back', 'Next']);
  }
});
