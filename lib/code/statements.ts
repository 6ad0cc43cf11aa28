// Splits an exercise's listing into the statements that a learner can pick. It relies on the listings' layout: each
// statement starts a line, and ends one with a semicolon or a brace.

/** The first and the last line, from 1. */
export type LineSpan = readonly [first: number, last: number];

/** Empty lines, comments, a function's head, `try` and closing braces. */
const frame = /^($|\/\/|\}|try \{|(export )?async function )/;

function isWhole(code: string): boolean {
  if (code.startsWith('/*')) return code.endsWith('*/');
  const count = (sign: string): number => code.split(sign).length - 1;
  return /[;{]$/.test(code) && count('`') % 2 === 0 && count('(') === count(')');
}

/** An `if` that only cleans up and returns is one statement. Other blocks are split. */
const guard = /^if .*\{\n.*;\nreturn .*;\n\}$/;
const guardLength = 4;

export function statementsOf(source: string): readonly LineSpan[] {
  const lines = source.split('\n').map((line) => line.trim());
  const spans: LineSpan[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    if (frame.test(lines[at]!)) continue;
    const first = at;
    if (guard.test(lines.slice(at, at + guardLength).join('\n'))) at += guardLength - 1;
    else while (at < lines.length - 1 && !isWhole(lines.slice(first, at + 1).join('\n'))) at += 1;
    spans.push([first + 1, at + 1]);
  }
  return spans;
}

export const isInSpan = ([first, last]: LineSpan, line: number): boolean => first <= line && line <= last;

/** Reviews and addresses name a statement by any of its lines. A line outside all statements stands for itself. */
export const statementAt = (source: string, line: number): LineSpan =>
  statementsOf(source).find((span) => isInSpan(span, line)) ?? [line, line];

export const spanNameOf = ([first, last]: LineSpan): string =>
  first === last ? `line ${first}` : `lines ${first} to ${last}`;
