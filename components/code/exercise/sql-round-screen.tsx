// One round on the board of an SQL exercise: its words, the way on, and the pass.
import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import { savePass } from '#lib/browser/code/results.ts';
import { save } from '#lib/browser/save.ts';
import { turnsOf, turnsTextOf } from '#lib/code/sql/attempt.ts';
import { countOrders } from '#lib/code/sql/orders.ts';
import type { ShownSqlExercise } from '#lib/node/course/code/shown-exercise.ts';
import { OrderScreen, type OrderWords } from '../orders/order-screen.tsx';
import { useOrder } from '../orders/use-order.ts';
import { replayNoteOf, roundOf, type SqlShortfall, shortfallOf } from './sql-round.ts';
import type { LiveExercise } from './use-exercise.ts';

type Props = {
  readonly live: LiveExercise;
  readonly exercise: ShownSqlExercise;
  /** As in the stage. */
  readonly tried: number | undefined;
  readonly turns: string | undefined;
  readonly isReviewRight: boolean;
  readonly onShowsPass: (showsPass: boolean) => void;
};

const shortfallWords: Readonly<Record<SqlShortfall, string>> = {
  review: 'To pass, you also need a right review.',
  order: 'To pass, first pick an order on the given code.',
  'earlier-prediction': 'No pass: an earlier prediction was wrong.',
  prediction: 'No pass: a prediction was wrong.',
};

export function SqlRoundScreen({ live, exercise, tried, turns, isReviewRight, onShowsPass }: Props): ReactNode {
  const { id, record, repairs, review, source, task } = exercise;
  const [round] = useState(() => roundOf(exercise, tried, turnsOf(turns ?? '')));
  const [{ all, breaking }] = useState(() => countOrders(record, round.program));
  const order = useOrder(round, round.replay);
  const repair = repairs[round.program - 1];
  const { why } = repair ?? review;
  const hasHeld = breaking === 0 && order.run.verdict !== null;
  const shortfall = shortfallOf(round, order, isReviewRight);
  const isPass = hasHeld && shortfall === null;
  useLayoutEffect(() => {
    if (!isPass) return;
    savePass(id);
    onShowsPass(true);
    return () => onShowsPass(false);
  }, [isPass, id, onShowsPass]);
  useEffect(() => {
    if (order.hasMiss) void save({ kind: 'miss', input: { kind: 'exercise', id } });
  }, [order.hasMiss, id]);

  const leave = {
    label: breaking > 0 ? 'Mend it' : 'Try a change',
    onClick: () => live.setStage({ name: 'mend', turns: tried === undefined ? turnsTextOf(order.turns) : turns }),
  };

  function retry(): void {
    if (shortfall === 'prediction') order.restart();
    else live.setStage(shortfall === 'review' ? { name: 'pick', line: null } : { name: 'result', source });
  }

  function words(): OrderWords {
    if (isPass) return { title: `Passed: all ${all} orders hold`, text: why, leave, onward: live.onward(true) };
    if (hasHeld && shortfall) {
      const again = { label: shortfall === 'review' ? 'Review it again' : 'Try again', onClick: retry };
      return { title: `All ${all} orders hold`, text: why, note: shortfallWords[shortfall], leave: again };
    }
    if (tried === undefined) {
      const note = order.hasMiss ? 'A prediction was wrong. To pass, start again.' : undefined;
      return { title: breaking > 0 ? 'Pick an order that breaks it' : 'Pick the order', text: task, note, leave };
    }
    if (breaking > 0) {
      const title = `${breaking} of ${all} orders ${breaking === 1 ? 'breaks' : 'break'} it`;
      return { title, text: why, note: replayNoteOf(round, order.order), leave };
    }
    const title = round.isOwn ? 'Your order, replayed' : 'One order, replayed';
    return { title, text: repair ? `Your change: ${repair.label}.` : task, leave };
  }

  const lines = exercise.repairLines[round.program - 1] ?? exercise.lines;
  return <OrderScreen order={order} calls={exercise.calls} lines={lines} {...words()} />;
}
