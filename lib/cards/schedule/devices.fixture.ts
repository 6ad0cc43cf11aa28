// Up to three devices study one card offline. Their events then reach the server in any order, some of them twice.
import * as fc from 'fast-check';
import { dayMs } from '#lib/time.ts';
import type { CardEvent } from './fold.ts';
import { type GradeNumber, graded, type Memory, newMemory } from './schedule.ts';

export const firstPress = Date.UTC(2026, 0, 1);

type Press = {
  readonly device: number;
  readonly kind: 'grade' | 'undo' | 'aside' | 'back';
  readonly grade: GradeNumber;
  readonly gapMs: number;
};

function eventsOf(presses: readonly Press[]): CardEvent[] {
  const devices = [0, 1, 2].map(() => ({ seen: 0, undoable: [] as string[] }));
  let at = firstPress;
  return presses.map(({ device, kind, grade, gapMs }): CardEvent => {
    const own = devices[device]!;
    at += gapMs;
    const base = { id: `${device}-${own.seen}`, at, seen: own.seen };
    own.seen += 1;
    const undoes = kind === 'undo' && own.undoable.pop();
    if (undoes) return { ...base, kind: 'undo', undoes };
    if (kind !== 'back') own.undoable.push(base.id);
    return kind === 'aside' || kind === 'back' ? { ...base, kind } : { ...base, kind: 'grade', grade };
  });
}

type Interleaving = { readonly happened: readonly CardEvent[]; readonly arrived: readonly CardEvent[] };

export const distinctTimes = fc.oneof(fc.integer({ min: 1, max: 600_000 }), fc.integer({ min: 1, max: 20 * dayMs }));

export function interleavings(gapMs: fc.Arbitrary<number>): fc.Arbitrary<Interleaving> {
  const press: fc.Arbitrary<Press> = fc.record({
    device: fc.nat(2),
    kind: fc.constantFrom('grade', 'grade', 'grade', 'undo', 'aside', 'back'),
    grade: fc.constantFrom(1, 2, 3, 4),
    gapMs,
  });
  return fc
    .array(press, { minLength: 2, maxLength: 12 })
    .map(eventsOf)
    .chain((happened) =>
      fc
        .subarray(happened)
        .chain((twice) => fc.shuffledSubarray([...happened, ...twice], { minLength: happened.length + twice.length }))
        .map((arrived) => ({ happened, arrived })),
    );
}

/** The state if everything had been pressed on one device. Does not use the fold, which it checks. */
export function onOneDevice(cardId: string, happened: readonly CardEvent[]): { memory: Memory; aside: boolean } {
  let memory = newMemory(happened[0]!.at);
  let aside = false;
  for (const event of happened) {
    if (happened.some((other) => other.kind === 'undo' && other.undoes === event.id)) continue;
    if (event.kind === 'grade') memory = graded(cardId, memory, event.grade, event.at);
    else if (event.kind !== 'undo') aside = event.kind === 'aside';
  }
  return { memory, aside };
}
