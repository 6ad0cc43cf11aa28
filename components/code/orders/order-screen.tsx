// The screen on which the learner picks an order, or steps through a replay.
import { type ReactNode, useLayoutEffect } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, Heading } from '#components/ui/screen.tsx';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';
import type { Cursor } from '#lib/code/question.ts';
import { type SqlExercise, sqlSessions } from '#lib/code/sql/exercise.ts';
import type { SqlRun } from '#lib/code/sql/orders.ts';
import { listen } from '#lib/listen.ts';
import type { Lines } from '../listing/tokens.ts';
import { RunningCode } from '../run/running-code.tsx';
import { lastEventOf, OrderBoard } from './order-board.tsx';
import { hueOf } from './session-sign.tsx';
import type { LiveOrder } from './use-order.ts';

type Press = { readonly label: string; readonly onClick: () => void; readonly isHint?: boolean };

export type OrderWords = {
  readonly title: string;
  readonly text: string;
  /** Follows the verdict. */
  readonly note?: string;
  /** The way on from the end of an order. */
  readonly leave: Press;
  /** After a pass, it is the main button. */
  readonly onward?: ReactNode;
};

type Props = OrderWords & { readonly order: LiveOrder; readonly calls: SqlExercise['calls']; readonly lines: Lines };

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
    return listen(window, 'keydown', press);
  });
}

/** The next thing to press is on the board, so the main button only leads there. */
const hintAt = (selector: string, label: string): Press => ({
  label,
  isHint: true,
  onClick: () => document.querySelector<HTMLElement>(selector)?.focus(),
});

function mainPressOf({ question, check, guided, playOn, show, run }: LiveOrder, leave: Press): Press {
  if (question?.guess !== undefined) return { label: 'Check', onClick: check };
  if (question) return hintAt('[name=outcome]', 'Pick one');
  if (guided) return { label: 'Play on', onClick: playOn };
  if (!run.verdict) return hintAt('[data-session][aria-disabled=false]', 'Press A or B');
  return show && run.verdict.holds ? { label: 'Show me one', onClick: show } : leave;
}

export function OrderScreen({ order, calls, lines, title, text, note, leave, onward }: Props): ReactNode {
  const { run } = order;
  useOrderKeys(order);
  const main = mainPressOf(order, leave);
  const isEmpty = run.steps.length === 0;
  return (
    <>
      <Heading isLong>{title}</Heading>
      <p className="mt-1 mb-2 max-w-[46rem] text-muted max-sm:text-sm/[1.125rem] sm:mb-3">
        <InlineCode text={text} />
      </p>
      <div className="flex grow gap-x-12 sm:h-[clamp(22rem,100svh-20rem,34rem)] lg:grid lg:grid-cols-[7fr_5fr] lg:grid-rows-1">
        <OrderBoard order={order} calls={calls} note={note} />
        <div className="grid min-w-0 grid-rows-1 *:row-span-1! max-lg:hidden">
          <RunningCode lines={lines} frame={{ words: '', cursors: cursorsOf(run) }} />
        </div>
      </div>
      {onward ? (
        <Actions>
          {onward}
          <Button variant="plain" onClick={leave.onClick}>
            {leave.label}
          </Button>
        </Actions>
      ) : (
        <Actions>
          <Button aria-disabled={!order.canUndo} className="min-h-13 max-sm:px-3" onClick={order.undo}>
            Undo
          </Button>
          <Button aria-disabled={isEmpty} className="min-h-13 max-sm:px-3" onClick={order.restart}>
            Start again
          </Button>
          <Button
            variant={main.isHint ? 'quiet' : 'primary'}
            data-enter=""
            className="min-h-13 max-sm:grow max-sm:px-2 sm:min-w-40"
            // The second half of a double click must not skip the result of a prediction.
            onClick={(event) => event.detail <= 1 && main.onClick()}
          >
            {main.label}
          </Button>
        </Actions>
      )}
    </>
  );
}
