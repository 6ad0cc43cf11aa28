// What there is to know before an event is added to a card's log. It is one statement, since each is a round trip on
// PostgreSQL, and it does not read a long log.
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { type State, type StateRow, stateColumns, stateOfRow, unstarted } from '../card-states.ts';
import type { Transaction } from '../database.ts';
import { selectWeights, weightsOf } from '../fits.ts';
import { countWhere, inMs } from '../sql.ts';

type BeforeEvent = {
  readonly state: State;
  readonly weights: Weights;
  /** Of the card's log. */
  readonly length: number;
  readonly newestAt: number;
  /** The undo of the new event has arrived before it. */
  readonly isUndone: boolean;
  /** Where an event with the new id is stored already. */
  readonly storedFor: 'this card' | 'another' | null;
};

type Row = [length: number, newestAt: number | null, undos: number, isHere: number | null, string | null, ...StateRow];

const ofCard = 'userId = :userId AND cardId = :cardId';
const select = `SELECT events, newest, undos, (SELECT ${ofCard} FROM ReviewLog WHERE id = :id), (${selectWeights}),
  ${stateColumns} FROM (
    SELECT count(*) AS events, ${inMs('max(at)')} AS newest, ${countWhere('undoes = :id')} AS undos
    FROM ReviewLog WHERE ${ofCard}
  ) AS log LEFT JOIN CardState ON ${ofCard}`;

export async function findBeforeEvent(
  { query, userId }: Transaction,
  cardId: string,
  id: string,
): Promise<BeforeEvent> {
  const [length, newestAt, undos, isHere, weights, ...state] = (await query<Row>(select, { userId, cardId, id }))[0]!;
  return {
    state: state[0] === null ? unstarted : stateOfRow(state)[1],
    weights: weightsOf(weights),
    length,
    newestAt: newestAt ?? 0,
    isUndone: undos > 0,
    storedFor: isHere === null ? null : isHere ? 'this card' : 'another',
  };
}
