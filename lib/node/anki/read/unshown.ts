// Counts what a card holds but cannot show: pictures on other sites, and formulas that KaTeX cannot read.

import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { formulaAt } from '#lib/cards/formulas.ts';
import { withGap } from '#lib/cards/gaps.ts';
import { type LeftOut, leaveOut } from '#lib/cards/import.ts';
import { type TypesetJob, typeset } from '#lib/cards/typeset.ts';
import { allow } from '#lib/node/reading/cpu-budget.ts';

const asSource = 'Formulas that show as source';

/** Code, a picture's site, LaTeX that was not converted, or any other escape, which may start a formula. */
const parts = /(`+).*?\1|!\[(?:\\.|[^[\]\\])*\]\((?:https?:\/\/([^/)]+))?|\\\[latex\\\](.{0,60})|\\./gis;

const silent = new Console(new Writable({ write: (_text, _encoding, next) => next() }));

/** KaTeX prints warnings and whatever `\message` says, but the reader's output is its result. */
function canShow(job: TypesetJob): boolean {
  const usual = console;
  globalThis.console = silent;
  const html = typeset(job);
  globalThis.console = usual;
  return html !== null;
}

export function countUnshown(side: string, omitted: LeftOut[]): void {
  const markdown = withGap(side, 0, () => '');
  const definitions: string[] = [];
  let done = 0;
  for (const { index, 2: host, 3: latex } of markdown.matchAll(parts)) {
    if (index < done) continue;
    if (host) leaveOut(omitted, 'Pictures on other sites, shown as links', host);
    if (latex) leaveOut(omitted, asSource, latex.replace(/\\(\W)/g, '$1').trim());
    const formula = formulaAt(markdown, index);
    if (!formula) continue;
    done = formula.end;
    if (!canShow({ ...formula, definitions })) leaveOut(omitted, asSource, formula.tex);
    // Each definition is read again for each formula, so only the first few count.
    if (/\\(def|newcommand|renewcommand|DeclareMathOperator)\b/.test(formula.tex) && definitions.length < 5)
      definitions.push(formula.tex);
    allow('formula');
  }
}
