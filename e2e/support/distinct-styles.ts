// Axe needs most of its time for contrast and links. So the first element of each style gets a mark on the first page
// that has it, and axe measures only those.
import type { Page } from '@playwright/test';

/** By style: what decides the result. A failed test starts a new process, which measures all of them again. */
const measured = new Set<string>();

/** Marks the first element of each style that was not measured yet, and says how many there are. */
export async function markNewStyles(page: Page, within: string): Promise<number> {
  const styles = await page.evaluate(
    ({ within, known }) => {
      const styles = new Set(known);
      const backgrounds = new Map<Element | null, string>([[null, '']]);
      /** All layers behind an element, since some are translucent. */
      const backgroundOf = (element: Element | null): string => {
        const known = backgrounds.get(element);
        if (known !== undefined || !element) return known ?? '';
        const { backgroundColor, backgroundImage, opacity } = getComputedStyle(element);
        const own = `${backgroundColor} ${backgroundImage} ${opacity}`;
        const behind = backgroundOf(element.parentElement);
        const layers = own === 'rgba(0, 0, 0, 0) none 1' ? behind : `${own} on ${behind}`;
        backgrounds.set(element, layers);
        return layers;
      };
      const mark = (element: Element, attribute: string, properties: readonly unknown[]) => {
        const style = [attribute, ...properties].join();
        if (styles.has(style)) element.removeAttribute(attribute);
        else element.setAttribute(attribute, style);
        styles.add(style);
      };
      for (const element of document.querySelectorAll(`:is(${within}, ${within} *):not(svg *)`)) {
        // Axe cannot judge single letters and signs, nor text in a picture.
        const hasText =
          element.matches('input, select, textarea') ||
          [...element.childNodes].some(
            ({ nodeType, textContent }) => nodeType === 3 && /[\p{L}\p{N}]{2}/u.test(textContent ?? ''),
          );
        // One pixel wide is text for screen readers only.
        if (!hasText || !element.checkVisibility() || element.getBoundingClientRect().width <= 1) continue;
        const { color, fontSize, fontWeight } = getComputedStyle(element);
        // Large text may have less contrast.
        const isLarge = Number.parseFloat(fontSize) >= (Number(fontWeight) >= 700 ? 18.66 : 24);
        // Axe excuses what is disabled.
        const isDisabled = element.closest(':disabled, [aria-disabled=true]') !== null;
        mark(element, 'data-text', [color, isLarge, isDisabled, backgroundOf(element)]);
      }
      for (const link of document.querySelectorAll(`${within} a[href]`)) {
        const { color, fontWeight, textDecorationLine, borderBottom } = getComputedStyle(link);
        const around = link.parentElement && getComputedStyle(link.parentElement).color;
        const isInText = link.parentElement?.textContent?.trim() !== link.textContent?.trim();
        mark(link, 'data-link', [
          color,
          around,
          isInText,
          fontWeight,
          textDecorationLine,
          borderBottom,
          backgroundOf(link),
        ]);
      }
      return [...styles].slice(known.length);
    },
    { within, known: [...measured] },
  );
  for (const style of styles) measured.add(style);
  return styles.length;
}

/** For a style that could not be measured here. Another page may show it with nothing above it. */
export function forget(style: string): void {
  measured.delete(style);
}
