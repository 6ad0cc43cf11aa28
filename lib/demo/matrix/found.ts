// Finds the cell of the matrix that an experiment belongs to, with its result. The address holds only the question, and the server
// searches for the answer, so that a link made by hand cannot claim a result. A search takes 0.05 seconds on average and 0.5 at most. Each
// process searches a cell once, which is about half a minute for all of them.
import { answer, type Cell, cells, choicesOf, type Verdict } from '#lib/lock/index.ts';
import { choicesFromQuery, choicesToQuery } from '../choices-url.ts';
import type { DemoQuery } from '../demo-url.ts';
import { titleOf } from './answers.ts';
import { addressOf, QUESTIONS } from './cell.ts';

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
const known = new Map<string, FoundCell | null>();

/** The cell whose link has this address; null if there is none. */
export function cellOf(query: DemoQuery): FoundCell | null {
  const read = choicesFromQuery(query);
  if (read.kind === 'bad') return null;
  const place = choicesToQuery(read.choices, read.property);
  places ??= new Map(cells().map((cell) => [choicesToQuery(choicesOf(cell), cell.property), cell]));
  const cell = places.get(place);
  if (!cell) return null;
  const found = known.get(place) ?? foundIn(cell);
  known.set(place, found);
  return found;
}

function foundIn(cell: Cell): FoundCell | null {
  const found = answer(cell);
  if (found.kind === 'refused') return null;
  const { row, trouble, fenced, property } = cell;
  return {
    ...cell,
    title: titleOf(row),
    under: `${trouble}, ${fenced ? 'with' : 'without'} fencing`,
    asks: QUESTIONS.find(({ id }) => id === property)?.asks ?? '',
    address: `${addressOf(property)}#${row}`,
    verdict: found.verdict,
  };
}
