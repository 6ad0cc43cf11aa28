// Loads KaTeX when a card's HTML has a formula, and not before.
let library: typeof import('./show-formulas.ts') | null = null;

export async function typesetWithin(parent: ParentNode, signal?: AbortSignal): Promise<void> {
  const formulas = [...parent.querySelectorAll<HTMLElement>('[data-tex]:not([data-done])')];
  if (formulas.length === 0) return;
  library ??= await import('./show-formulas.ts').catch(() => null);
  await library?.showFormulas(formulas, signal);
  if (!signal?.aborted) for (const formula of formulas) formula.dataset.done = '';
}

/** Typesets the formulas of HTML that will be shown soon, so that they are there with its first paint. */
export function typesetAhead(html: string): void {
  // The pictures in a template do not load.
  void typesetWithin(Object.assign(document.createElement('template'), { innerHTML: html }).content);
}
