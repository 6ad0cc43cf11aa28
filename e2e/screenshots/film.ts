// Films the five locks as a GIF: a freeze without and with tokens, and a dead server. The page is stepped by its
// scrubber, so every machine gets the same frames.
import { expect, type Page } from '@playwright/test';
import sharp from 'sharp';
import { liveDemoOn } from '../support/live-demo.ts';
import { hydrated } from '../support/scripts.ts';

const maxBytes = 1_000_000;
const margin = 20;

export async function filmLiveDemo(page: Page, file: string): Promise<void> {
  const { demo, sentence, time, button, toggle } = liveDemoOn(page);
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.goto('/lessons/trade-offs#demo');
  await hydrated(time);
  await page.waitForLoadState('networkidle');
  await page.evaluate(() => document.fonts.ready);
  const { x, y, width, height } = (await demo.boundingBox())!;
  const clip = { x: x - margin, y: y - 8, width: width + 2 * margin, height: height + 16 };
  const frames: Buffer[] = [];
  const delay: number[] = [];

  async function play(from: number, to: number, readingMs: number): Promise<void> {
    let said = '';
    for (let second = from; second <= to; second += 1) {
      await time.evaluate((input: HTMLInputElement, value) => {
        input.valueAsNumber = value;
        input.dispatchEvent(new Event('input', { bubbles: true }));
      }, second);
      await page.mouse.move(0, 0);
      const text = await sentence.innerText();
      frames.push(await page.screenshot({ clip }));
      delay.push(text === said ? 60 : (await button('Replay').isVisible()) ? 5000 : readingMs);
      said = text;
    }
  }

  await button('Freeze A').click();
  await expect(button('Share')).toBeVisible();
  // The result comes first, for a viewer that shows only one frame.
  await play(57, 57, 0);
  await expect(sentence).toContainText('Four locks lose the same €50');
  await toggle('The store checks fencing tokens').click();
  await play(0, 57, 2500);
  await expect(sentence).toContainText('Redlock has no token');
  await button('Kill a server').click();
  await play(6, 40, 2500);
  await expect(sentence).toContainText('Redis loses €20');
  const { size } = await sharp(frames, { join: { animated: true } })
    .gif({ delay, dither: 0, interPaletteMaxError: 0 })
    .toFile(file);
  if (size >= maxBytes) throw new Error(`${file} has ${size} bytes, which is too many for the top of a README`);
}
