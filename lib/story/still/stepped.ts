// Picks the marks of a run that the reader steps through: all that happens, whether or not that matters for
// the ending. Of a long run it keeps the latest moments.
import type { Hold, RunMark } from '../account/marks.ts';
import { timelineOf } from '../account/timeline-of.ts';
import { asksBeliefs, type Moment, moment, type Stepping, type StoryEnding, type StoryRun, storeLane } from '../run.ts';
import { overwrites } from '../store-lane.ts';
import { endingOf } from './ending.ts';
import { flightsOf } from './in-flight.ts';
import { placeHolds } from './lock-plan.ts';
import { statesOf } from './states.ts';
import { isCovered, type StillTimeline, stillAccountOf } from './still-account.ts';
import { stillWords } from './words.ts';

/** As many as a phone has room for. */
const maxMoments = 24;

export const onlyGuaranteeHolds = 'only the guarantee holds';

export function steppedTimeline(whole: StoryRun, stepping: Stepping): StillTimeline {
  const { plan, isOver, withMessages, question } = stepping;
  const now = moment(whole.events.endsAt, whole.trace.steps.length - 1) + 0.000_05;
  const placed = placeHolds(whole.events.leases, plan.laneOf, plan.hasSlots);
  const account = stillAccountOf(whole, plan.isCluster ? aligned(placed) : placed, plan.serverLane);
  const { run, holds, marks, attempts } = account;
  const { move, about, ...outcome } = endingOf(account);
  const isDecided =
    outcome.isBroken || outcome.isUnproven || (about === 'data' && attempts.some(({ arrow }) => arrow === 'refused'));
  // Only the run's own guarantees are judged, so a picture that shows other harm gets no praise.
  const isUnproven = !run.words.fine && (marks.some(({ kind }) => kind === 'both') || overwrites(run));
  const label = isUnproven ? onlyGuaranteeHolds : (run.words.fine ?? 'nothing breaks');
  const quiet = { lane: storeLane, at: now, isBroken: false, isUnproven, label: isOver ? label : null };
  const verdict: StoryEnding = isDecided ? outcome : quiet;

  function isShown(mark: RunMark): boolean {
    if (mark.kind === 'waiting') return !isCovered(mark, marks, now);
    // Its refused write says so.
    if (mark.kind === 'giving up')
      return mark.outcome !== 'conflict' || !attempts.some(({ who, arrow }) => who === mark.who && arrow === 'refused');
    if (mark.kind === 'both') return !question || asksBeliefs(run);
    if (mark.kind === 'believed')
      return (
        plan.lanes.length > 0 || asksBeliefs(run) || run.broken.some(({ property }) => property === 'one-believer')
      );
    if (mark.kind === 'expiry') return mark === marks.find(({ kind, at }) => kind === 'expiry' && at === mark.at);
    return mark.kind !== 'release' || mark === move;
  }
  const past = [...marks.filter(isShown), ...attempts].filter(({ at }) => at <= now);
  // A question needs its whole run.
  const from = question ? -1 : firstShown(past, now);
  const inSight = (at: Moment): Moment => Math.max(from, Math.min(at, now));
  const latest = past.filter((mark) => ('to' in mark ? mark.to > from : mark.at >= from));
  return {
    ...timelineOf(latest, run.clients, (mark) => stillWords(mark, { run, holds, end: now }), inSight),
    lockLanes: [...new Set([...plan.lanes, ...holds.map(({ lane }) => lane)])],
    states: statesOf(run, verdict, from, now),
    // A broken guarantee stays in sight when its moment is left out.
    ending:
      verdict.at >= from || verdict.isBroken
        ? { ...verdict, at: inSight(verdict.at), blockedAt: inSight(verdict.blockedAt ?? verdict.at) }
        : quiet,
    end: now,
    from,
    pins: question?.pins.length ? question.pins : undefined,
    // The room after a run that goes on would give a question's answer away.
    open: isOver || verdict.isBroken || question ? undefined : { flights: withMessages ? flightsOf(run, plan) : [] },
  };
}

function firstShown(marks: readonly RunMark[], now: Moment): Moment {
  const edges = marks
    .filter(({ kind }) => kind !== 'believed')
    .flatMap((mark) => ('to' in mark ? [mark.at, mark.to] : mark.at));
  const moments = [...new Set(edges)].filter((at) => at <= now);
  return moments.length > maxMoments ? (moments.sort((a, b) => a - b).at(-maxMoments) ?? -1) : -1;
}

/** What a client does on several servers within one millisecond is drawn as one moment. */
function aligned(holds: readonly Hold[]): Hold[] {
  return holds.map((hold) => {
    const own = holds.filter(({ who }) => who === hold.who);
    const before = holds.filter(({ lane, end }) => lane === hold.lane && end <= hold.start).map(({ end }) => end);
    const start = Math.max(
      ...before,
      Math.min(...own.filter(({ from }) => from === hold.from).map((one) => one.start)),
    );
    const isOrderly = hold.ended === 'released' || hold.ended === 'expired';
    const ends = own.filter(({ until, ended }) => until === hold.until && ended === hold.ended).map(({ end }) => end);
    return { ...hold, start, end: isOrderly ? Math.max(start, Math.min(...ends)) : hold.end };
  });
}
