// The screen on which the learner picks an order, or steps through one that breaks the code.
import { type ReactNode, useLayoutEffect } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, Heading } from '#components/ui/screen.tsx';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';
import type { Cursor } from '#lib/code/question.ts';
import { type SqlExercise, sqlSessions } from '#lib/code/sql/exercise.ts';
import type { SqlRun } from '#lib/code/sql/orders.ts';
import type { SqlRecord } from '#lib/code/sql/record.ts';
import type { Lines } from '../listing/tokens.ts';
import { RunningCode } from '../run/running-code.tsx';
import { lastEventOf, OrderBoard } from './order-board.tsx';
import { hueOf } from './session-sign.tsx';
import { type LiveOrder, useOrder } from './use-order.ts';

type Press = { readonly label: string; readonly onClick: () => void };

type Props = {
  readonly exercise: Pick<SqlExercise, 'calls'> & { readonly record: SqlRecord };
  readonly program: number;
  readonly lines: Lines;
  readonly title: string;
  readonly text: string;
  readonly opensBroken: boolean;
  readonly leave: Press;
};

/** A session stands on the statement that it sends next, or in which it waits. */
function cursorsOf(run: SqlRun): readonly Cursor[] {
  return sqlSessions.map((who) => {
    const last = lastEventOf(run, who);
    const at = last?.kind === 'waits' ? last : run.next.find(({ session }) => session === who);
    // A statement of several lines has its first words in the second.
    const line = at ? Math.min(at.lines[0] + 1, at.lines[1]) : null;
    return { who, hue: hueOf(who), line, state: at ? 'running' : 'done' };
  });
}

function useOrderKeys({ send, undo, guided }: LiveOrder): void {
  useLayoutEffect(() => {
    function press(event: KeyboardEvent): void {
      const key = keyOf(event);
      const session = key === 'ArrowRight' ? guided : sqlSessions.find((one) => one.toLowerCase() === key);
      if (!isShortcut(event) || !(session || key === 'ArrowLeft')) return;
      event.preventDefault();
      if (session) send(session);
      else undo();
    }
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  });
}

export function OrderScreen({ exercise, program, lines, title, text, opensBroken, leave }: Props): ReactNode {
  const order = useOrder(exercise.record, program, opensBroken);
  const { run, guided, show } = order;
  useOrderKeys(order);
  const help: Press | null = guided
    ? { label: 'Next', onClick: () => order.send(guided) }
    : show && run.verdict?.holds
      ? { label: 'Show me one', onClick: show }
      : null;
  const main = help ?? leave;
  // While the learner picks, the sessions' buttons are the next thing to press.
  const isPrimary = help !== null || run.verdict !== null;
  const isEmpty = run.steps.length === 0;
  return (
    <>
      <Heading isLong>{title}</Heading>
      <p className="mt-1 mb-2 max-w-[46rem] text-muted max-sm:text-sm/[1.125rem] sm:mb-3">
        <InlineCode text={text} />
      </p>
      <div className="flex grow gap-x-12 sm:h-[clamp(22rem,100svh-20rem,34rem)] lg:grid lg:grid-cols-[7fr_5fr] lg:grid-rows-1">
        <OrderBoard order={order} calls={exercise.calls} />
        <div className="grid min-w-0 grid-rows-1 *:row-span-1! max-lg:hidden">
          <RunningCode lines={lines} frame={{ words: '', cursors: cursorsOf(run) }} />
        </div>
      </div>
      <Actions>
        <Button aria-disabled={isEmpty} className="min-h-13 max-sm:px-3" onClick={order.undo}>
          Undo
        </Button>
        <Button aria-disabled={isEmpty} className="min-h-13 max-sm:px-3" onClick={order.restart}>
          Start again
        </Button>
        <Button
          variant={isPrimary ? 'primary' : 'quiet'}
          data-enter={isPrimary ? '' : undefined}
          className="min-h-13 max-sm:grow max-sm:px-2 sm:min-w-40"
          onClick={main.onClick}
        >
          {main.label}
        </Button>
      </Actions>
    </>
  );
}
