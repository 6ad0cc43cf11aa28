// Replaces the source of each formula in a card's HTML. Importing this file loads KaTeX's styles.
import 'katex/dist/katex.min.css';
import './formulas.css';
import { maxFormulaMs, Typesetter } from './typesetter.ts';

const typesetter = new Typesetter(() => new Worker(new URL('./typeset.worker.ts', import.meta.url)));

/** For all formulas of one text. Those past a limit keep their source. */
const maxForText = { ms: 2 * maxFormulaMs, html: 3_000_000 };

const definesMacro = /\\(?:(?:re)?newcommand|providecommand|DeclareMathOperator|[gex]?def|let)(?![a-z])/i;

export async function showFormulas(formulas: readonly HTMLElement[], signal?: AbortSignal): Promise<void> {
  const left = { ...maxForText };
  let definitions: readonly string[] = [];
  for (const formula of formulas) {
    const { tex = '', display } = formula.dataset;
    const result = await typesetter.typeset({ tex, isDisplay: display !== undefined, definitions });
    if (!result || signal?.aborted) return;
    left.ms -= result.tookMs;
    left.html -= result.html?.length ?? 0;
    if (left.ms <= 0 || left.html <= 0) return;
    formula.dataset.done = '';
    if (result.html === null) continue;
    formula.innerHTML = result.html;
    // A wide one scrolls, and Safari lets the keyboard reach it only so.
    if (display !== undefined) formula.tabIndex = 0;
    if (definesMacro.test(tex)) definitions = [...definitions, tex];
  }
}
