// Runs in a blank page. Hydrates and updates random sentences, and translates them in between.
import * as fc from 'fast-check';
import { createElement, type ReactNode, useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { guardTranslatedPage } from '#lib/browser/translation/guard.ts';
import { type Manner, translateHarshly } from './translator.fixture.ts';

const word = fc.constantFrom('right', 'wrong', 12, 13, null);

/** The keys make React move elements. */
function sentence(depth: number): fc.Arbitrary<ReactNode> {
  if (depth === 0) return word;
  const element = fc.tuple(fc.constantFrom('b', 'em', 'div'), sentence(depth - 1));
  const parts = fc.uniqueArray(fc.oneof(word, element), {
    maxLength: 5,
    selector: (part) => (Array.isArray(part) ? part[0] : part),
  });
  return fc.oneof(
    word,
    parts.map((all) =>
      all.map((part) => (Array.isArray(part) ? createElement(part[0], { key: part[0] }, part[1]) : part)),
    ),
  );
}

function Screen({ lines, onShown }: { lines: readonly ReactNode[]; onShown?: () => void }): ReactNode {
  useLayoutEffect(() => onShown?.());
  return lines.map((line, at) => createElement('section', { key: at }, line));
}

const lettersOf = (html: string): string => [...html.replace(/<[^>]*>/g, '').toLowerCase()].sort().join('');
const withoutComments = (html: string): string => html.replaceAll('<!-- -->', '');
const htmlOf = (lines: readonly ReactNode[]): string => renderToString(createElement(Screen, { lines }));

/**
 * Returns what the page showed after each step, and what it should have shown. The translator begins before hydration,
 * or else after `untranslated` updates.
 */
export async function play(manner: Manner, untranslated: number): Promise<Record<string, unknown>> {
  const [first = [], ...updates] = await fc.sample(fc.array(sentence(3), { minLength: 8, maxLength: 8 }), {
    seed: 1,
    numRuns: 200,
  });
  const main = document.querySelector('main')!;
  main.innerHTML = htmlOf(first);
  const { removeChild } = Node.prototype;
  const shown: string[] = [];
  const expected: string[] = [];
  if (untranslated === 0) translateHarshly(manner);
  const onHydrated = guardTranslatedPage();
  const { promise, resolve } = Promise.withResolvers<void>();
  const root = hydrateRoot(main, createElement(Screen, { lines: first, onShown: resolve }));
  await promise;
  onHydrated();
  for (const lines of updates.splice(0, untranslated)) {
    flushSync(() => root.render(createElement(Screen, { lines })));
    await Promise.resolve();
  }
  const wasUntouched = Node.prototype.removeChild === removeChild;
  for (const [at, lines] of updates.entries()) {
    // Not every translator leaves a mark, so the first translation has none.
    if (at > 0) document.documentElement.className = 'translated-ltr';
    translateHarshly(manner);
    await Promise.resolve();
    flushSync(() => root.render(createElement(Screen, { lines })));
    shown.push(lettersOf(main.innerHTML));
    expected.push(lettersOf(htmlOf(lines)));
    if (at % 5 !== 1) continue;
    // The learner chooses “Show original”.
    translateHarshly(manner);
    document.documentElement.className = '';
    await Promise.resolve();
    shown.push(withoutComments(main.innerHTML));
    expected.push(withoutComments(htmlOf(lines)));
  }
  return { shown, expected, wasUntouched };
}
