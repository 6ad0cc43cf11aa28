// Finds the cell of the matrix that an experiment belongs to, with its result. The address holds only the question, so
// a link made by hand cannot claim a result.
import { choicesFromQuery, choicesToQuery } from '#lib/demo/choices-url.ts';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { addressOf, questions } from '#lib/demo/matrix-cell.ts';
import { type Cell, cells, choicesOf, type Verdict } from '#lib/lock/index.ts';
import { titleOf } from './answers.ts';
import { knownAnswer } from './verdicts.ts';

type FoundCell = Cell & {
  /** The name of the row. */
  readonly title: string;
  /** What goes wrong, and whether tokens are checked. */
  readonly under: string;
  /** The property as a question. */
  readonly asks: string;
  /** The row in the matrix of this question. */
  readonly address: string;
  readonly verdict: Verdict;
};

let places: ReadonlyMap<string, Cell> | undefined;

/** The cell whose link has this address; null if there is none. */
export function cellOf(query: DemoQuery): FoundCell | null {
  const read = choicesFromQuery(query);
  if (read.kind === 'bad') return null;
  const place = choicesToQuery(read.choices, read.property);
  places ??= new Map(cells().map((cell) => [choicesToQuery(choicesOf(cell), cell.property), cell]));
  const cell = places.get(place);
  return cell ? foundIn(cell) : null;
}

function foundIn(cell: Cell): FoundCell | null {
  const found = knownAnswer(cell);
  if (found.kind === 'refused') return null;
  const { row, trouble, fenced, property } = cell;
  return {
    ...cell,
    title: titleOf(row),
    under: `${trouble}, ${fenced ? 'with' : 'without'} fencing`,
    asks: questions.find(({ id }) => id === property)?.asks ?? '',
    address: `${addressOf(property)}#${row}`,
    verdict: found.verdict,
  };
}
