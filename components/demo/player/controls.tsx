// The buttons of the player, and a slider over all moments of the run. A button with nothing to do is `aria-disabled`
// instead of `disabled`, which would drop the focus and the arrow keys.

import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { type DemoAction, type DemoState, isOver } from './use-demo.ts';
import { useWording } from './use-wording.ts';

/** A thin line with a knob. The native slider would draw more attention than the picture. */
export const slider =
  'h-11 cursor-pointer appearance-none bg-transparent ' +
  '[&::-webkit-slider-runnable-track]:h-0.5 [&::-webkit-slider-runnable-track]:bg-muted ' +
  '[&::-webkit-slider-thumb]:-mt-[0.5rem] [&::-webkit-slider-thumb]:size-[1.125rem] [&::-webkit-slider-thumb]:appearance-none ' +
  '[&::-webkit-slider-thumb]:rounded-full [&::-webkit-slider-thumb]:bg-accent ' +
  '[&::-moz-range-track]:h-0.5 [&::-moz-range-track]:bg-muted ' +
  '[&::-moz-range-thumb]:size-[1.125rem] [&::-moz-range-thumb]:rounded-full [&::-moz-range-thumb]:border-0 [&::-moz-range-thumb]:bg-accent';

export function Controls({
  state,
  send,
  describe,
  done = false,
  over,
  replays = false,
  children,
}: {
  state: DemoState;
  send: (action: DemoAction) => void;
  /** The current moment in words, for the slider. */
  describe: string;
  /** The reader has seen the run, so Play is no longer the primary button. */
  done?: boolean;
  /** Step has nothing to do. By default, the run decides. */
  over?: boolean | undefined;
  /** The outcome is on screen, so the run plays from its start. */
  replays?: boolean;
  /** Comes after the buttons. */
  children?: ReactNode;
}) {
  const { trace, cursor, running } = state;
  const last = trace.steps.length;
  const at = (cursor === 0 ? trace.start.now : trace.steps[cursor - 1]?.at)?.$at ?? 0;
  const { time } = useWording();
  return (
    <div className="flex flex-wrap items-center gap-x-2 gap-y-2">
      {/* A form, because React replays a submission made before hydration by calling `action`. */}
      <form
        className="contents"
        action={() => send({ do: 'run' })}
        onSubmit={(event) => {
          event.preventDefault();
          send({ do: running ? 'pause' : 'run' });
        }}
      >
        <Button type="submit" variant={done ? 'quiet' : 'primary'} className="min-w-22">
          {running ? 'Pause' : replays ? 'Replay' : 'Play'}
        </Button>
      </form>
      <Button aria-disabled={cursor === 0} onClick={() => send({ do: 'back' })}>
        Back
      </Button>
      <Button aria-disabled={over ?? (cursor === last && isOver(trace))} onClick={() => send({ do: 'step' })}>
        Step
      </Button>
      {children}
      <label className="flex min-h-11 min-w-72 flex-1 items-center gap-3 max-sm:basis-full">
        <span className="sr-only">Moment</span>
        <input
          type="range"
          // The address keeps the moment. A browser that restores the field on a reload would set an older one.
          autoComplete="off"
          min={0}
          max={last}
          value={cursor}
          aria-valuetext={describe}
          onChange={(event) => send({ do: 'seek', to: Number(event.target.value) })}
          className={`min-w-0 flex-1 ${slider}`}
        />
        <span className="w-17 text-right text-sm whitespace-nowrap text-muted tabular-nums">{time(at)}</span>
      </label>
    </div>
  );
}
