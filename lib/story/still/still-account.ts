// The account of a run for a picture that is not to scale, where a quick message takes no time.
import type { Ms } from '#lib/lock/index.ts';
import { accountOf } from '../account/account.ts';
import { type AccountRun, type Hold, marksOfKind, type RunMark } from '../account/marks.ts';
import type { StoreAttempt } from '../account/store.ts';
import type { TimedArrow, TimedSpan, Timeline } from '../clock/timeline.ts';
import {
  asksBeliefs,
  isClient,
  type Moment,
  moment,
  never,
  type StoryEnding,
  type StoryRun,
  showsTokens,
} from '../run.ts';
import { showsReads } from '../store-lane.ts';

/** Its times are moments. */
export type StillTimeline = Omit<Timeline, 'lanes' | 'length' | 'hands'> & {
  readonly lockLanes: readonly string[];
  readonly ending: StoryEnding;
  /** The one of its spans that shows the ending. */
  readonly harm?: TimedSpan;
  /** Of a long run, the first moment that is drawn. */
  readonly from?: Moment;
  /** The run goes on after its `end`. */
  readonly open?: { readonly flights: readonly TimedArrow[] } | undefined;
  readonly pins?: readonly Moment[] | undefined;
};

/** `attempts` are the reads and writes that are worth showing, and `marks` all others. */
export type StillAccount = {
  readonly run: StoryRun;
  readonly holds: readonly Hold[];
  readonly marks: readonly RunMark[];
  readonly attempts: readonly StoreAttempt[];
};

export function stillAccountOf(
  whole: StoryRun,
  holds: readonly Hold[],
  serverLane: AccountRun['serverLane'],
): StillAccount {
  // A question about beliefs needs them exactly as they were.
  const run = asksBeliefs(whole) ? whole : withQuickMessages(whole, holds);
  const all = accountOf({ ...run, holds, serverLane, checks: run.stepping?.checks ?? run.checks ?? [] });
  const withReads = showsReads(run);
  const attempts = marksOfKind(all, 'access', 'aborted write', 'repeat')
    .filter(
      (one) =>
        one.kind !== 'access' || one.access.what === 'write' || (withReads && (one.access.accepted || run.stepping)),
    )
    .map((one) => {
      const isSlow = one.kind === 'access' && one.access.at - Math.floor(one.from.at) > run.choices.ttl / 3;
      return isSlow ? one : { ...one, from: { lane: one.who, at: one.at } };
    });
  return {
    run,
    holds,
    attempts,
    marks: [...bandsOf(whole, all), ...all.filter((mark) => isWorthShowing(run, mark)), ...busyMarks(run)],
  };
}

/** Clients may hold different locks or permits together, and a belief that is drawn longer must invent no overlap. */
function bandsOf(
  { events: { beliefs, leases }, choices, broken, voice }: StoryRun,
  marks: readonly RunMark[],
): RunMark[] {
  const isOneLock = voice.terms.hold !== null && new Set(leases.map(({ key }) => key)).size === 1;
  const isHarm = isOneLock || broken.some(({ property }) => property === 'one-believer');
  if (!isHarm || choices.lock === 'semaphore') return [];
  return marksOfKind(marks, 'both').filter(({ who, at, to }) =>
    beliefs.some(
      (own) =>
        own.who === who &&
        at <= moment(own.from, own.fromStep) &&
        moment(own.from, own.fromStep) <= to &&
        beliefs.some(
          (one) => one.who !== who && one.fromStep <= own.fromStep && own.fromStep < (one.untilStep ?? never),
        ),
    ),
  );
}

function isWorthShowing(run: StoryRun, mark: RunMark): boolean {
  switch (mark.kind) {
    case 'waiting':
      return (
        mark.isBlocked ||
        (run.events.leases.some(({ from }) => from < mark.at - 1) &&
          !isQuick(run, mark.at, Math.min(mark.to, run.events.endsAt)))
      );
    case 'down':
      return isClient(run, mark.who);
    case 'token':
      return showsTokens(run);
    case 'check':
      return run.voice.terms.hold !== null;
    default:
      return !['access', 'aborted write', 'repeat', 'both', 'retry'].includes(mark.kind);
  }
}

/** Does another bar say why the client does nothing? Only what begins before `end` counts. */
export function isCovered(wait: RunMark & { to: Moment }, marks: readonly RunMark[], end: Moment): boolean {
  const bars = marksOfKind(marks, 'frozen', 'down', 'cut off', 'busy', 'late clock');
  return bars.some(
    ({ kind, lane, at, to }) =>
      lane === wait.lane && at < end && (kind === 'down' ? at <= wait.to : at < wait.to) && wait.at < to,
  );
}

const isQuick = (run: StoryRun, from: Ms, to: Ms): boolean =>
  to - from <= Math.min(run.choices.ttl / 6, 5 * run.msPerSecond);

/** A belief starts with its grant, and lasts until its write arrives. */
function withQuickMessages(run: StoryRun, holds: readonly Hold[]): StoryRun {
  const beliefs = run.events.beliefs.map((belief) => {
    const { who, from, fromStep, until, untilStep } = belief;
    const grant = holds.findLast((one) => one.who === who && one.fromStep <= fromStep && isQuick(run, one.from, from));
    const write = run.events.accesses.find((one) => one.who === who && one.step > (untilStep ?? never));
    const isInTransit = write?.what === 'write' && until !== null && isQuick(run, until, write.at);
    return {
      ...belief,
      ...(grant && { from: grant.from, fromStep: grant.fromStep }),
      ...(isInTransit && { until: write.at, untilStep: write.step }),
    };
  });
  // A deadlock's victim loses its locks first, and hears of it later.
  const endings = run.events.endings.map((ending) => {
    const own = ending.outcome === 'deadlock' ? holds.findLast(({ who }) => who === ending.who) : undefined;
    return own?.untilStep ? { ...ending, at: own.until, step: own.untilStep } : ending;
  });
  // A request that is on its way when its client crashes is still granted, so the crash is drawn after that grant.
  const crashes = run.events.crashes.map((crash) => {
    const { who, at, step, restartedIn } = crash;
    const whileDown = holds.filter(({ fromStep }) => step < fromStep && fromStep < (restartedIn ?? never));
    const grant = whileDown.findLast((one) => one.who === who && isQuick(run, at, one.from));
    return grant ? { ...crash, at: grant.from, step: grant.fromStep + 0.5 } : crash;
  });
  return { ...run, events: { ...run.events, beliefs, endings, crashes } };
}

/** Long work and a late clock are settings, not faults, so they show only where the scenario has words for them. */
function busyMarks({ words, choices: { stagger, hold }, events, clients: [, second] }: StoryRun): RunMark[] {
  if (words.lateClock && second)
    return [{ kind: 'late clock', lane: second, who: second, at: 0, to: stagger, lasts: stagger }];
  return (words.busy ? events.beliefs : []).map(({ who, from, fromStep }) => {
    const read = events.accesses.find((one) => one.who === who && one.what === 'read' && one.step > fromStep);
    const at = read ? moment(read.at, read.step) : moment(from, fromStep);
    return { kind: 'busy', lane: who, who, at, to: Math.floor(at) + hold, lasts: hold };
  });
}
