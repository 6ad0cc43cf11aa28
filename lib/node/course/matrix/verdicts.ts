// The verdict of each cell of the matrix. Searching all cells takes longer than the rest of the build, so the results
// are kept in content/matrix.jsonl. After any change to the engine, verdicts.test.ts searches them again.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { answer, type Cell, type CellResult, choicesOf, type Verdict } from '#lib/lock/index.ts';

export const verdictsFile = path.join(process.cwd(), 'content', 'matrix.jsonl');

export const keyOf = ({ row, trouble, fenced, property }: Cell): string =>
  `${row}, ${trouble}, ${fenced ? 'fenced' : 'unfenced'}, ${property}`;

let verdicts: Map<string, Verdict> | undefined;

/** A cell that the file lacks, such as one of a new lock, is searched once. */
export function knownAnswer(cell: Cell): CellResult {
  verdicts ??= new Map(
    readFileSync(verdictsFile, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  );
  const verdict = verdicts.get(keyOf(cell));
  if (verdict) return { ...cell, choices: choicesOf(cell), kind: 'searched', verdict };
  const found = answer(cell);
  if (found.kind === 'searched') verdicts.set(keyOf(cell), found.verdict);
  return found;
}
