// A run with a step for each of its moves, as the playground and the puzzles play it.
import { chronicle, type System, type Trace } from '#lib/lock/index.ts';
import { type Replay, type ReplayStep, toneOf } from '#lib/story/replay.ts';
import { type Moment, moment } from '#lib/story/run.ts';
import { type Rush, rushAt, rushPlaceOf } from '#lib/story/rush.ts';
import type { LaidOut } from '#lib/story/still/layout.ts';
import { onlyGuaranteeHolds } from '#lib/story/still/stepped.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';
import { isCrowd, steppedStoryOf } from '../story.ts';
import { isOver, upTo } from '../trace-of.ts';
import { captionsOf } from './caption.ts';

/** Only the run of a crowd has tickets. */
export type DemoReplay = Replay & { readonly tickets?: Rush['tickets'] };

/**
 * Lays the run out once, and returns what to show at each cursor. `point` is what a lesson says about this very run.
 * The picture stays the same while the cursor moves, except for a crowd and before the last part of a long run.
 */
export function replaysOf(system: System, trace: Trace, point: string | null = null): (cursor: number) => DemoReplay {
  const { scenario } = system;
  const last = trace.steps.length;
  const timeAt = (cursor: number): number => trace.steps[cursor - 1]?.at.$at ?? 0;
  const momentAt = (cursor: number): Moment => (cursor === 0 ? -1 : moment(timeAt(cursor), cursor - 1));
  const whole = isCrowd(scenario) ? null : steppedStoryOf(system, trace, { isOver: isOver(trace) });
  const isBroken = whole ? whole.story.ending.isBroken : trace.violations.length > 0;
  const showsOtherHarm = whole?.story.labels.some(({ text }) => text === onlyGuaranteeHolds) ?? false;
  const captions = captionsOf(system, trace, { point, isBroken, showsOtherHarm, events: chronicle(trace, system) });
  const msPerSecond = msPerSecondOf(scenario);

  function stepsOf(shownAt: (cursor: number) => number): ReplayStep[] {
    return Array.from({ length: last + 1 }, (_, cursor) => {
      const { words, verdict } = captions.findLast((one) => one.cursor <= cursor)!;
      const tone = verdict === undefined ? toneOf(words) : verdict;
      return { words, tone, until: shownAt(cursor), seconds: timeAt(cursor) / msPerSecond };
    });
  }
  const replayOf = ({ story, shownAt }: LaidOut, end: number): Replay => ({
    picture: story,
    steps: stepsOf((cursor) => (cursor < end ? shownAt(momentAt(cursor)) : cursor === end ? story.now : 1)),
  });

  if (!whole) {
    const steps = stepsOf((cursor) => (cursor < last ? rushPlaceOf(trace, cursor) : 1));
    return (cursor) => ({ ...rushAt(scenario, trace, cursor), steps });
  }
  const replay = replayOf(whole, last);
  return (cursor) =>
    momentAt(cursor) >= whole.from
      ? replay
      : replayOf(steppedStoryOf(system, upTo(trace, cursor), { isOver: false }), cursor);
}
