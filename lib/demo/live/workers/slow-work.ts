// Lets the reader slow worker A down. Unlike a frozen worker, a slow one still sends its heartbeats.
import type { Actor, Command, Instant, Ms, System } from '#lib/lock/index.ts';
import type { LiveButton, PressedRun } from '../live-demo.ts';
import type { LiveMarks } from '../marks.ts';

const key = 'slow';

export const slowDown = (usualAt: Ms): LiveButton => ({
  id: key,
  name: 'Slow A down',
  event: 'A slows down',
  kind: 'start',
  node: 'A',
  timer: key,
  usualAt,
});

export function slowMarks({ strikes }: PressedRun): LiveMarks {
  const at = strikes.find(({ press }) => press.id === key)?.at;
  if (at === undefined) return {};
  return {
    notes: [{ lane: 'A', hue: 0, at, tone: 'strong', labels: ['slow work', 'slow'] }],
    sentences: [{ at, tone: 0, text: 'A keeps running, but its work will take far longer than usual.' }],
  };
}

/** Beside the program's own memory. `slowEnd` is set during the work: it ends then if it is slow. */
type Memory = { readonly over?: boolean; readonly isSlow?: boolean; readonly slowEnd?: Instant | null };

/** A press makes A's longest piece of work take `extra` longer, unless A has finished it. */
export function withSlowWork(system: System, extra: Ms): System {
  const worker = system.actors.A as Actor<Memory>;
  const work = Math.max(...system.scenario.clients.A!.lines.map(({ run }) => (run.op === 'work' ? run.takes[0] : 0)));
  // The run is over long before the timer is due, so only a press sets it off.
  const offer: Command = { do: 'setTimer', key, after: [0, 3_600_000] };
  const A: Actor<Memory> = {
    on(before, input, clock) {
      if (input.kind === 'timer' && input.key === key) return { state: { ...before, isSlow: true }, commands: [] };
      const now = clock.monotonic.$at;
      const slowEnd = input.kind === 'line' ? before?.slowEnd : null;
      const left = slowEnd && before?.isSlow ? slowEnd.$at - now : 0;
      if (before && left > 0)
        return { state: before, commands: [{ do: 'nextLine', name: 'work', after: [left, left] }] };
      const { state, commands } = worker.on(slowEnd ? { ...before, slowEnd: null } : before, input, clock);
      if (input.kind === 'start' && input.disk === null) return { state, commands: [...commands, offer] };
      if (slowEnd || state.over) return { state, commands: [...commands, { do: 'cancelTimer', key }] };
      const beginsWork = commands.some((one) => one.do === 'nextLine' && one.after?.[0] === work);
      return { state: beginsWork ? { ...state, slowEnd: { $at: now + work + extra } } : state, commands };
    },
  };
  return { ...system, actors: { ...system.actors, A } };
}
