// Many learners have an iPhone, so one evening also runs in its engine.

import { expect, test } from '@playwright/test';
import { liveDemos } from '#content/live/index.ts';
import { cardWords } from '../../support/answers/card.ts';
import { stepsOfStory } from '../../support/first-minute.ts';
import { needs } from '../../support/programs.ts';
import { openWebKit, type WebKit } from './webkit.ts';

const button = (start: string): string => `//button[starts-with(normalize-space(), '${start}')]`;
const title = (words: string): string => `//h1[contains(., '${words}')]`;
const stepEnd = '//*[@data-step-end]/button';
const field = '//main//textarea';

/** Presses `next` until `end` is there. */
async function pressUntil(browser: WebKit, next: string, end: string): Promise<void> {
  for (let presses = 0; presses < 200; presses += 1) {
    await browser.waitFor(`${next} | ${end}`);
    if (await browser.shows(end)) return;
    await browser.press(next);
  }
  throw new Error(`${end} does not come`);
}

async function answerAndAttack(browser: WebKit): Promise<void> {
  await browser.type(field, 'I take a Redis lock with a TTL of 30 seconds, read the seat and write the booking.');
  await browser.press(button('Done'));
  const onward = ['I said it aloud', 'I left it out', 'Continue'].map((name) => `//*[@data-current]${button(name)}`);
  await pressUntil(browser, onward.join(' | '), '//*[@data-verdict]');
  await browser.press("//summary[contains(., 'What may break')]");
  await browser.waitFor("//figure[contains(., 'sold twice')]");
  await browser.waitFor('//*[@data-saved="true"]');
}

async function doStep(browser: WebKit, path: string): Promise<void> {
  if (path === '/review') {
    const moves = [cardWords.show, cardWords.knew].map(button);
    await pressUntil(browser, moves.join(' | '), "//*[self::h1 or self::h2][. = 'Done for now.']");
  } else if (path.startsWith('/lessons/')) {
    // A question is skipped by a link that comes before the main button.
    const onward = "//button[@data-skip] | (//nav[@aria-label = 'This page']//button)[last()]";
    await pressUntil(browser, onward, stepEnd);
  } else await answerAndAttack(browser);
}

const options = needs('WebKitWebDriver', 'Xvfb');

test('in WebKit, a newcomer does the first evening, with its answer and attack', options, async ({ baseURL }) => {
  test.setTimeout(420_000);
  const browser = await openWebKit(test.info().outputDir);
  try {
    await browser.open(`${baseURL}/`);
    expect(await browser.run('return navigator.vendor')).toContain('Apple');
    for (const name of [...stepsOfStory, 'Keep them, and plan my evenings', 'Plan my evenings', 'Start']) {
      await browser.press(button(name));
    }
    const paths: string[] = [];
    const pathNow = () => browser.run<string>('return location.pathname');
    for (let left = '/'; ;) {
      await expect.poll(pathNow, { timeout: 30_000 }).not.toBe(left);
      const path = await pathNow();
      if (path === '/') break;
      expect(paths.push(path), 'the evening ends').toBeLessThan(12);
      await doStep(browser, path);
      // An answer ends at another address than it began.
      left = await pathNow();
      await browser.press(stepEnd);
    }
    await browser.waitFor(title('Done for tonight'));
    expect(paths).toEqual(['/review', '/lessons/seat-14a', '/practice/booking', '/lessons/in-process']);

    const { tables } = await browser.run<{ tables: Record<string, unknown[]> }>(
      "return fetch('/api/export/data.json').then((answer) => answer.json())",
    );
    expect(tables).toMatchObject({ Attempt: [{ questionId: 'booking' }], Evening: [{ endedAt: expect.any(String) }] });
    expect(tables.ReviewLog).toContainEqual(expect.objectContaining({ grade: 3 }));
  } catch (error) {
    // Playwright keeps no picture of a browser that it does not drive.
    const body = await browser.run<string>('return location.href + document.body.innerText').catch(String);
    await test.info().attach('page', { body });
    throw error;
  } finally {
    await browser.close();
  }
});

test('in WebKit, a live demo of each kind plays, takes a press, and is broken', options, async ({ baseURL }) => {
  test.setTimeout(420_000);
  const browser = await openWebKit(test.info().outputDir);
  const endKey = '\uE010';
  const ofEachKind = new Map(liveDemos.map((demo) => [demo.rows ? 'rows' : demo.buttons[0].kind, demo])).values();
  try {
    for (const { id, buttons, rows } of ofEachKind) {
      await browser.open(`${baseURL}/demos/live/${id}#demo`);
      await browser.waitFor("//input[@aria-label = 'Time'][@aria-valuetext != '0 seconds']");
      // A comparison has no search. A press after its end comes at the usual moment, where it does harm.
      if (rows) await browser.type("//input[@aria-label = 'Time']", endKey);
      await browser.press(button(buttons[0].name));
      await browser.waitFor(button('Share'));
      if (!rows) {
        await browser.press(button('Break it for me'));
        await browser.waitFor("//p[. = 'The search found this failure']");
      }
      await browser.type("//input[@aria-label = 'Time']", endKey);
      await browser.waitFor("//p[@data-said = 'broken']");
    }
  } finally {
    await browser.close();
  }
});
