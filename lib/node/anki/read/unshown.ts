// Counts what a card holds but cannot show: pictures on other sites, and formulas that KaTeX cannot read.
import { formulaAt } from '#lib/cards/formulas.ts';
import { withGap } from '#lib/cards/gaps.ts';
import { type LeftOut, leaveOut } from '#lib/cards/import.ts';
import { typeset } from '#lib/cards/typeset.ts';
import { allow } from './allowance.ts';

const asSource = 'Formulas that show as source';

/** Code, a picture's site, LaTeX that was not converted, or any other escape, which may start a formula. */
const parts = /(`+).*?\1|!\[(?:\\.|[^[\]\\])*\]\((?:https?:\/\/([^/)]+))?|\\\[latex\\\](.{0,60})|\\./gis;

export function countUnshown(side: string, omitted: LeftOut[]): void {
  const [markdown, definitions] = [withGap(side, 0, () => ''), [] as string[]];
  let done = 0;
  for (const { index, 2: host, 3: latex } of markdown.matchAll(parts)) {
    if (index < done) continue;
    if (host) leaveOut(omitted, 'Pictures on other sites, shown as links', host);
    if (latex) leaveOut(omitted, asSource, latex.replace(/\\(\W)/g, '$1'));
    const formula = formulaAt(markdown, index);
    if (!formula) continue;
    done = formula.end;
    if (typeset({ ...formula, definitions }) === null) leaveOut(omitted, asSource, formula.tex);
    // Each definition is read again for each formula, so only the first few count.
    if (/\\(def|newcommand|renewcommand|DeclareMathOperator)\b/.test(formula.tex) && definitions.length < 5)
      definitions.push(formula.tex);
    allow('formula');
  }
}
