// Measures a step by what a browser really shows: the words on its screens, and the decisions that they ask for.
import type { Page } from '@playwright/test';
import { playingSeconds } from '#content/playing-times.ts';
import { added, minutesToDo, wordsIn } from '#lib/node/course/mdx/minutes.ts';
import { answerSeconds } from '#lib/practice/clock.ts';

export type Shown = { readonly texts: readonly string[]; readonly decisions: number; readonly replies: number };

/** Runs in the page. It looks at the screen before each press, and keeps each paragraph or label once. */
function watchScreens(): void {
  const key = 'shown-in-test';
  // The learner does not read their own words again. A live demo's picture and sentences count by its playing time.
  // A template's paragraph changes by one blank at a time, and counts once, as the built answer.
  const unread = `.sr-only, textarea, [data-own-words], [aria-label="Live demo"] div:has(> [data-said]),
    .template-sheet section`;
  const choice = `[role=group] button, fieldset button, [role=switch], [data-skip], button[data-option],
    input[type=radio], :is([data-verdict=ask], [data-verdict=confirm]) [data-bottom-bar] button`;

  function blockOf(element: Element): Element {
    const isInline = ['inline', 'contents'].includes(getComputedStyle(element).display);
    return isInline ? blockOf(element.parentElement!) : element;
  }

  function visibleTexts(): readonly string[] {
    const blocks = new Map<Element, string>();
    const nodes = document.createTreeWalker(document.querySelector('main') ?? document, NodeFilter.SHOW_TEXT);
    for (let node = nodes.nextNode(); node; node = nodes.nextNode()) {
      const parent = node.parentElement!;
      if (!parent.checkVisibility({ visibilityProperty: true }) || parent.closest(unread)) continue;
      const block = blockOf(parent);
      blocks.set(block, (blocks.get(block) ?? '') + node.textContent);
    }
    return [...blocks.values()].filter((text) => !/^\d+ of \d+$/.test(text));
  }

  function look(decided: number, replied = 0): Shown {
    const { texts = [], decisions = 0, replies = 0 }: Partial<Shown> = JSON.parse(sessionStorage.getItem(key) ?? '{}');
    const shown = {
      texts: [...new Set([...texts, ...visibleTexts()])],
      decisions: decisions + decided,
      replies: replies + replied,
    };
    sessionStorage.setItem(key, JSON.stringify(shown));
    return shown;
  }

  function onPress({ target }: Event): void {
    const pressed = target as Element;
    // Home comes before the first step, and the button to the next step is pressed after a step is measured.
    if (location.pathname === '/' || pressed.closest('[data-step-end]')) return;
    look(pressed.closest(choice) ? 1 : 0, pressed.closest('[data-stage] form [type=submit]') ? 1 : 0);
  }

  addEventListener('click', onPress, { capture: true });
  Reflect.set(window, 'takeShown', () => {
    const shown = look(0);
    sessionStorage.removeItem(key);
    return shown;
  });
}

export async function watchScreensOf(page: Page): Promise<void> {
  await page.addInitScript(watchScreens);
}

/** What the page has shown since the last call. */
export const takeShown = (page: Page): Promise<Shown> => page.evaluate('takeShown()');

/** The words that a learner types where a screen has this text. A test types more, or skips. */
const typing: readonly (readonly [RegExp, number])[] = [
  [/^Your answer, in one sentence/, added.firstTry.typed],
  [/^Give my design/, 30],
];

/** A spoken reply to a follow-up has about 25 words. */
const replySeconds = 10;

/** The minutes that a learner needs for what the page has shown since the last call. They speak their answers. */
export async function takeMinutes(page: Page): Promise<number> {
  const { texts, decisions, replies } = await takeShown(page);
  const spoken =
    replies > 0 || texts.includes('Show the answer that you built') ? answerSeconds + replies * replySeconds : 0;
  const typed = texts.reduce((sum, text) => sum + (typing.find(([asks]) => asks.test(text))?.[1] ?? 0), 0);
  const hasDemo = texts.some((text) => /^(Break it for me|Freeze)/.test(text));
  const seconds = (hasDemo && playingSeconds[new URL(page.url()).pathname.replace('/lessons/', '')]) || 0;
  return minutesToDo({ words: wordsIn(texts.join(' ')), typed, decisions, seconds: seconds + spoken });
}
