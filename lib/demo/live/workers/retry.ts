// Makes worker A run its program again if it was refused, or lost its lock, before it had saved.
import type { Actor, Command, LocalClock, Ms, OpOutcome, Reaction, System } from '#lib/lock/index.ts';

const backOff: Ms = 1000;

/** What this reads of a program's memory. A `stopped` worker awaits the end of its write, or of another step. */
type Memory = {
  readonly over?: boolean;
  readonly outcome?: OpOutcome;
  readonly life?: number;
  readonly tries?: number;
  readonly line?: number;
  readonly waiting?: string | null;
  readonly stopped?: 'write' | 'step';
};

export function withRetry(system: System): System {
  const worker = system.actors.A as Actor<Memory>;
  const writeLine = system.scenario.clients.A!.lines.findIndex(({ run }) => run.op === 'write');

  function again({ life = 0, tries = 0 }: Memory, clock: LocalClock, first: readonly Command[]): Reaction<Memory> {
    const { state, commands } = worker.on(null, { kind: 'start', disk: { life, tries } }, clock);
    const later = commands.map((one): Command => (one.do === 'nextLine' ? { ...one, after: [backOff, backOff] } : one));
    return { state, commands: [...first, ...later] };
  }

  const A: Actor<Memory> = {
    on(before, input, clock) {
      const reply = input.kind === 'message' && input.from === 'store' ? (input.body as { why: string | null }) : null;
      const endsStep = input.kind === 'line' || reply !== null;
      if (before?.stopped) {
        if (!endsStep) return { state: before, commands: [] };
        const isSaved = before.stopped === 'write' && reply?.why === null;
        return isSaved ? { state: { over: true, outcome: 'lost' }, commands: [] } : again(before, clock, []);
      }
      const { state, commands } = worker.on(before, input, clock);
      const { line = 0, outcome, waiting } = before ?? {};
      const hasSaved = line > writeLine && outcome === 'done';
      if (!before || before.over || !state.over || hasSaved) return { state, commands };
      if (endsStep || waiting === 'release') return again(before, clock, commands);
      // A write on its way may still be accepted, and a retry would then add the payment twice.
      const stopped = line === writeLine && waiting === 'store' ? 'write' : 'step';
      return { state: { ...before, line: 0, stopped }, commands };
    },
  };
  return { ...system, actors: { ...system.actors, A } };
}
