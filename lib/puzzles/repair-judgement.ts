// Judges a repair. It counts if complete searches find no break of any property, and a run in which a client finishes.
// Its cost is the number of messages in a run without faults, the length of that run, and the time until the next
// client is done when the holder dies. So longer leases and more frequent polling both cost something.
import {
  apply,
  check,
  chronicle,
  compile,
  experiment,
  FOREVER,
  moves,
  natural,
  type PropertyId,
  run,
  type System,
  start,
  type Verdict,
} from '#lib/lock/index.ts';
import { makeMemo, perObject } from '#lib/memo.ts';
import { allPicks, choicesWith, type Picks, type RepairPuzzle, repaired } from './repair.ts';

/** In a repair puzzle, one millisecond of the engine stands for a second. See `msPerSecondOf`. */
export type Cost = {
  readonly messages: number;
  /** The time until all clients are done. */
  readonly quietSeconds: number;
  /** The time until the other client is done if A dies with the lock, or right after its read if there is no lock. */
  readonly deadSeconds: number;
  readonly total: number;
};
export type Judged =
  | {
      readonly kind: 'holds';
      readonly promises: readonly { readonly promise: PropertyId; readonly verdict: Verdict }[];
    }
  | { readonly kind: 'fails'; readonly promise: PropertyId; readonly verdict: Verdict }
  | { readonly kind: 'refused'; readonly why: string };

/** Without this property, the others could hold just because no client can do anything. */
export const finishes: PropertyId = 'somebody-finishes';

const maxRun = 2000;

export function judge(puzzle: RepairPuzzle, picks: Picks): Judged {
  return judged(`${puzzle.id} ${picks}`, () => judgeWith(check, puzzle, picks));
}

/** Searched once for each puzzle, setting and process. */
const judged = makeMemo<Judged>();

/** `search` runs a complete search: in one call, or with reports of its progress. */
export function judgeWith(search: typeof check, puzzle: RepairPuzzle, picks: Picks): Judged {
  const promises: { promise: PropertyId; verdict: Verdict }[] = [];
  for (const promise of [...puzzle.promises, finishes]) {
    const asked = repaired(puzzle, picks, promise);
    if (asked.kind === 'refused') return asked;
    const verdict = search(asked.scenario, promise);
    if (verdict.kind !== 'holds') return { kind: 'fails', promise, verdict };
    promises.push({ promise, verdict });
  }
  return { kind: 'holds', promises };
}

/** Null for settings that conflict, or that never let another client finish after A has died. */
export function costOf(puzzle: RepairPuzzle, picks: Picks): Cost | null {
  const [promise = finishes] = puzzle.promises;
  const asked = repaired(puzzle, picks, promise);
  const withCrash = {
    ...choicesWith(puzzle, picks),
    patience: FOREVER,
    faults: [{ kind: 'crash', atMost: 1, target: 'A' }] as const,
  };
  const dying = experiment(withCrash, finishes);
  if (asked.kind === 'refused' || dying.kind === 'refused') return null;
  const quiet = run(compile(asked.scenario), natural(), maxRun);
  const deadSeconds = afterDeath(compile(dying.scenario));
  if (deadSeconds === null) return null;
  const messages = chronicle(quiet).messages.length;
  const quietSeconds = quiet.steps.at(-1)?.at.$at ?? 0;
  return { messages, quietSeconds, deadSeconds, total: messages + quietSeconds + deadSeconds };
}

/** A dies as soon as it has the lock or has read. If it needs neither, it leaves nothing behind. */
function afterDeath(system: System): number | null {
  const scheduler = natural();
  let world = start(system);
  let dies = false;
  for (let step = 0; step < maxRun; step += 1) {
    const offered = moves(system, world);
    const crash = dies ? offered.find(({ label }) => label === 'crash A') : undefined;
    const choice = crash ? { move: crash, at: crash.window[0] } : scheduler.pick(offered, world);
    if (!choice) return null;
    const taken = apply(system, world, choice.move, choice.at);
    world = taken.world;
    for (const event of taken.events) {
      if (event.kind === 'finished' && event.who !== 'A') return taken.at.$at;
      dies ||= event.kind === 'answered' && event.who === 'A' && event.op === 'acquire' && event.result.ok;
      dies ||= event.kind === 'accessed' && event.who === 'A' && event.what === 'read';
    }
  }
  return null;
}

type Repair = { readonly picks: Picks; readonly cost: Cost };

/**
 * The cheapest repair. It tries the settings from the cheapest on until one holds, once for each puzzle and process.
 */
export const bestRepair = perObject((puzzle: RepairPuzzle): Repair | null => {
  const priced = allPicks(puzzle).flatMap((picks) => {
    const cost = costOf(puzzle, picks);
    return cost ? [{ picks, cost }] : [];
  });
  priced.sort((a, b) => a.cost.total - b.cost.total);
  return priced.find(({ picks }) => judge(puzzle, picks).kind === 'holds') ?? null;
});
