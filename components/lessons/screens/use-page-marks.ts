// Marks a lesson's page for lesson-screens.css. If the page found its state with `:has()`, Chromium would restyle the
// whole lesson whenever an element is added to it.
import { useLayoutEffect } from 'react';

/** The parts outside the lesson's text that the current screen shows. */
type Shown = { readonly title: boolean; readonly question: boolean; readonly source: boolean };

function mark(shown: Shown | null): void {
  const page = document.querySelector('[data-lesson]');
  page?.toggleAttribute('data-on-screens', shown !== null);
  for (const part of ['title', 'question', 'source'] as const)
    page?.toggleAttribute(`data-shows-${part}`, shown?.[part] ?? false);
}

export function usePageMarks({ title, question, source }: Shown): void {
  useLayoutEffect(() => mark({ title, question, source }), [title, question, source]);
  // Only at the end, so that the lesson is never laid out as one page between two screens.
  useLayoutEffect(() => () => mark(null), []);
}
