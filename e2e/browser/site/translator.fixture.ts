// Imitates what the translators of browsers do to a page's nodes.
import type { Page } from '@playwright/test';

/** Replaces each text with <font> elements as soon as it appears. The words stay, so a test can still find them. */
export async function translateAlways(page: Page): Promise<void> {
  await page.addInitScript(() => {
    function translate(node: ChildNode): void {
      if (node instanceof HTMLElement && node.translate && !node.matches('font, script, style, textarea')) {
        for (const child of [...node.childNodes]) translate(child);
      } else if (node instanceof Text && node.data.trim()) {
        const inner = document.createElement('font');
        const outer = document.createElement('font');
        inner.append(node.data);
        outer.append(inner);
        node.replaceWith(outer);
      }
    }
    addEventListener('DOMContentLoaded', () => {
      const observer = new MutationObserver(() => {
        translate(document.body);
        observer.takeRecords();
      });
      translate(document.body);
      observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    });
  });
}

export const manners = ['wraps', 'replaces', 'rewrites'] as const;
export type Manner = (typeof manners)[number];

/**
 * Runs in the page. Translates into capitals, merges an element's texts, and reverses its other children. Chrome wraps
 * the text, Safari replaces it, and Edge and Firefox rewrite it.
 */
export function translateHarshly(manner: Manner): void {
  for (const element of document.querySelectorAll('body :not(font, script, style, textarea)')) {
    if (!(element instanceof HTMLElement) || !element.translate) continue;
    const texts = [...element.childNodes].filter((node) => node instanceof Text);
    const english = texts.map(({ data }) => data).join('');
    const words = english.toUpperCase();
    const [first] = texts;
    if (!first || words === english) continue;
    const others = [...element.children].reverse();
    if (manner === 'wraps') {
      const font = element.insertBefore(document.createElement('font'), first);
      font.textContent = words;
      for (const text of texts) element.removeChild(text);
      for (const other of others) element.appendChild(other);
    } else if (manner === 'replaces') {
      element.replaceChildren(...others, words);
    } else {
      element.normalize();
      first.data = words;
      element.replaceChildren(...others, first);
    }
  }
}
