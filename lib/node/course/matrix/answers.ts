// The rows of the matrix for one property.
import { experimentLink } from '#lib/demo/choices-url.ts';
import type { CellMark, MatrixLine } from '#lib/demo/matrix-cell.ts';
import { type CellResult, cells, MATRIX_FAULTS, matrixRows, type PropertyId } from '#lib/lock/index.ts';
import { knownAnswer } from './verdicts.ts';

/**
 * A lock that is never freed loses no write and has no second holder, so it would look best. Its cells say that clients
 * are stuck, and it comes last, with the locks that fail without any fault.
 */
export function rowsFor(property: PropertyId): readonly MatrixLine[] {
  const rows = matrixRows().map(({ row }) => rowFor(row, property));
  if (property === 'nobody-stuck') return rows;
  return rows.map(withStuckCells).sort((one, other) => Number(isUnusable(one)) - Number(isUnusable(other)));
}

const isUnusable = ({ off }: MatrixLine): boolean =>
  off[MATRIX_FAULTS.indexOf('no fault')]?.kind === 'broken' || off.some(({ kind }) => kind === 'stuck');

function withStuckCells(row: MatrixLine): MatrixLine {
  const waits = rowFor(row.lock, 'nobody-stuck');
  const marksOf = (fencing: 'off' | 'on'): readonly CellMark[] =>
    row[fencing].map((mark, column) => {
      const wait = waits[fencing][column];
      return mark.kind === 'holds' && wait?.kind === 'broken' ? { kind: 'stuck', href: wait.href } : mark;
    });
  return { ...row, off: marksOf('off'), on: marksOf('on') };
}

const allCells = cells();
const knownRows = new Map<string, MatrixLine>();

/** One row. It is kept, since each of its links replays a run. Exported for the tests. */
export function rowFor(name: string, property: PropertyId): MatrixLine {
  const key = `${name} ${property}`;
  const marks = (fenced: boolean) =>
    allCells
      .filter((cell) => cell.row === name && cell.property === property && cell.fenced === fenced)
      .map((cell) => markOf(knownAnswer(cell)));
  const row = knownRows.get(key) ?? { lock: name, title: titleOf(name), off: marks(false), on: oneReason(marks(true)) };
  knownRows.set(key, row);
  return row;
}

export function titleOf(name: string): string {
  return matrixRows().find(({ row }) => row === name)?.title ?? name;
}

/**
 * If the question makes sense in no cell of a line, the reason why this lock cannot be fenced applies to all of them.
 */
function oneReason(line: readonly CellMark[]): readonly CellMark[] {
  if (!line.every(({ kind }) => kind === 'senseless')) return line;
  const first = line.find((mark) => mark.kind === 'senseless' && !/^This fault\b|\baffect\b/.test(mark.why));
  return first ? line.map(() => first) : line;
}

export function markOf(found: CellResult): CellMark {
  if (found.kind === 'refused') return { kind: 'senseless', why: sentenceOf(found.why) };
  const { verdict, choices, property } = found;
  const link = (script: readonly string[] | null) => experimentLink(choices, property, script);
  if (verdict.kind === 'violated') return { kind: 'broken', href: link(verdict.script) };
  return { kind: verdict.kind, href: link(null) };
}

/** The engine's reason without the ids of lock and fault, since the row and the column name them. */
function sentenceOf(why: string): string {
  const plain = why
    .replace(/^the resource checks tokens, but the backend '[\w-]+' gives none$/, 'this lock gives no tokens to check')
    .replace(/^the data is inside '[\w-]+'/, 'the data is inside')
    .replace(/^'[\w-]+' has no server.*$/, 'this fault does not apply to this lock')
    .replace(/^'[\w-]+' has nothing that a \w+ could affect$/, 'this fault does not apply to this lock')
    .replace(/so a (loss|partition) cannot affect them$/, 'so there are no messages to lose')
    .replace(/^'[\w-]+' takes no lock, so .*$/, 'this approach takes no lock, so the question does not apply');
  return `${plain.charAt(0).toUpperCase()}${plain.slice(1)}.`;
}
