// The next step's title can make the thumb's bar taller than it is with “Scroll down”, and so cover the text again.
import { expect, type Page } from '@playwright/test';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { summary } from '#lib/plan/types.ts';
import { lessonBar, partEnd, skimToEnd } from '../../support/lesson-page.ts';
import { collectErrors } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

test.use({ hasTouch: true, isMobile: true });

const { slug, title } = lessonBySlug('redlock-debate')!;
const href = `/lessons/${slug}`;
const step = { kind: 'lesson', id: slug, title: 'Read', name: title, href, passages: [summary] } as const;

const coveredPx = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const box = (selector: string) => document.querySelector(selector)!.getBoundingClientRect();
    return box('[data-lesson-text]').bottom - box('[data-bottom-bar]').top;
  });

for (const viewport of [
  { width: 390, height: 664 },
  { width: 320, height: 480 },
]) {
  test(`a tall button to the next step comes once, and stays (${viewport.width} px)`, async ({ page }) => {
    const errors = collectErrors(page);
    const scrollDown = lessonBar(page).getByRole('button', { name: 'Scroll down' });
    await page.setViewportSize(viewport);
    await beginEveningWith(page, step, 'Read “Implementation trade-offs” in short');
    await page.goto(href);
    await skimToEnd(page);
    const tall = (await partEnd(page).boundingBox())!.height;
    await page.evaluate(() => scrollTo(0, 0));
    await expect(scrollDown).toBeVisible();
    expect((await scrollDown.boundingBox())!.height).toBeLessThan(tall);

    // Every pixel, since only a few positions are clear of the short bar and not of the tall one.
    const shown = await page.evaluate(async () => {
      const buttons: string[] = [];
      for (let top = 0; top <= document.documentElement.scrollHeight - innerHeight; top += 1) {
        scrollTo(0, top);
        dispatchEvent(new Event('scroll'));
        await new Promise((drawn) => setTimeout(drawn));
        const button = document.querySelector('[data-bottom-bar] [data-enter]')?.textContent?.slice(0, 4) ?? 'none';
        if (button !== buttons.at(-1)) buttons.push(button);
      }
      return buttons;
    });
    expect.soft(errors).toEqual([]);
    expect(shown).toEqual(['Scro', 'Next']);

    // A page that has just opened has not yet seen the tall bar.
    await page.reload();
    await expect(scrollDown).toBeVisible();
    await expect(async () => {
      if (await scrollDown.isVisible()) await scrollDown.tap({ timeout: 1_000 });
      await expect(partEnd(page)).toBeVisible({ timeout: 1_000 });
    }).toPass();
    await expect.poll(() => coveredPx(page)).toBeLessThanOrEqual(8);
    expect(errors).toEqual([]);
  });
}
