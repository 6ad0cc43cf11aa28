// The order of statements that the learner has picked so far, and what the record says of it.
import { useMemo, useState } from 'react';
import type { SqlSession } from '#lib/code/sql/exercise.ts';
import { playOrder, type SqlRun, shortestBreakingOrder } from '#lib/code/sql/orders.ts';
import type { SqlRecord, SqlTable } from '#lib/code/sql/record.ts';

export type LiveOrder = {
  readonly run: SqlRun;
  /** The tables before the last step. */
  readonly before: readonly SqlTable[];
  /** The next session in the order that was shown, after the learner has gone back in it. */
  readonly guided: SqlSession | undefined;
  /** Each does nothing if it is not possible now. */
  readonly send: (session: SqlSession) => void;
  readonly undo: () => void;
  readonly restart: () => void;
  /** Shows an order that breaks the program. Null if there is none. */
  readonly show: (() => void) | null;
};

export function useOrder(record: SqlRecord, program: number, opensBroken = false): LiveOrder {
  const breaking = useMemo(() => shortestBreakingOrder(record, program), [record, program]);
  const [shown, setShown] = useState((opensBroken && breaking) || []);
  const [order, setOrder] = useState<readonly SqlSession[]>(shown);
  const run = playOrder(record, program, order);
  return {
    run,
    before: playOrder(record, program, order.slice(0, -1)).tables,
    guided: order.every((session, at) => session === shown[at]) ? shown[order.length] : undefined,
    send(session) {
      if (run.next.some((one) => one.session === session)) setOrder([...order, session]);
    },
    undo: () => setOrder(order.slice(0, -1)),
    restart: () => setOrder([]),
    show:
      breaking &&
      (() => {
        setShown(breaking);
        setOrder(breaking);
      }),
  };
}
