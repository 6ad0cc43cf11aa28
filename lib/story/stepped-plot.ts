// The plot of a run that the reader steps through. It tells what has happened so far, whether or not that matters for
// the ending. Of a long run it keeps the latest moments.
import { FOREVER } from '#lib/lock/index.ts';
import { beliefSpans, clientFaults, lateTokens, troubleSpans, waitSpans, withQuickMessages } from './client-lanes.ts';
import { endingOf, toLock } from './ending.ts';
import { flightsOf, flightWords } from './in-flight.ts';
import { expiries, type Hold, heldSpans, placeHolds, serverFaults } from './lock-lanes.ts';
import {
  duration,
  type Happening,
  isClient,
  type LockPlan,
  type Moment,
  moment,
  never,
  type Plot,
  type Stepping,
  type StoryEnding,
  type StoryRun,
  type StorySpan,
  storeLane,
} from './run.ts';
import { attemptsOf, storeName } from './store-lane.ts';
import { statesOf } from './store-state.ts';

/** As many as a phone has room for. */
const maxMoments = 20;

export function steppedPlotOf(whole: StoryRun, stepping: Stepping): Plot {
  const { plan } = stepping;
  const now = moment(whole.events.endsAt, whole.trace.steps.length - 1) + 0.000_05;
  const placed = placeHolds(whole.events.leases, plan.laneOf, plan.hasSlots);
  const holds = plan.isCluster ? aligned(placed) : placed;
  const run = withQuickMessages(whole, holds);
  const attempts = attemptsOf(run);
  const { move, about, blockedAt: _blockedAt, ...outcome } = endingOf({ run, holds, attempts });
  const isDecided = outcome.isBroken || (about === 'data' && attempts.some(({ why }) => why !== null));
  const quiet = { lane: storeLane, at: now, isBroken: false, label: run.words.fine ?? 'nothing breaks' };
  const verdict: StoryEnding = isDecided ? outcome : { ...quiet, label: stepping.isOver ? quiet.label : null };

  const trouble = troubleSpans(run);
  const waits = waitSpans(run, holds, now).filter(
    (wait) => !trouble.some(({ lane, from, to }) => lane === wait.lane && from < wait.to && wait.from < to),
  );
  const hasBeliefs = plan.lanes.length > 0 || run.broken.some(({ property }) => property === 'one-believer');
  const spans = [...leaseSpans(run, holds), ...(hasBeliefs ? beliefSpans(run) : []), ...waits, ...trouble];
  const happenings = [
    ...oncePerMoment(expiries(run, holds)),
    ...serverFaults(run, holds),
    ...serverTrouble(run, plan),
    ...clientFaults(run, holds),
    ...lateTokens(run, holds),
    ...attempts.map(({ why: _why, step: _step, ...attempt }) => attempt),
    ...turnedAway(run, holds),
    ...givingUp(run, stepping),
    ...stepping.checks.map(({ who, at }): Happening => {
      return { kind: 'note', lane: who, at, who, label: 'checks: time left', says: `${who} checks its lease.` };
    }),
    ...(move && (outcome.isBroken || move.label?.endsWith('release')) ? [move] : []),
  ].filter(({ at }) => at <= now);

  const from = firstShown(spans, happenings, now);
  // A broken guarantee stays in sight when its moment is left out.
  const isShown = verdict.at >= from || verdict.isBroken;
  const ending = isShown
    ? { ...verdict, at: Math.max(from, Math.min(verdict.at, now)) }
    : { ...quiet, label: stepping.isOver ? quiet.label : null };
  return {
    lockLanes: [...new Set([...plan.lanes, ...holds.map(({ lane }) => lane)])],
    store: storeName(run),
    spans: spans
      .filter((span) => span.to > from && span.from <= now)
      .map((span) => ({ ...span, from: Math.max(span.from, from), to: Math.min(span.to, now) })),
    happenings: happenings
      .filter(({ at }) => at >= from)
      .map((one) => (one.from && one.from.at < from ? { ...one, from: { ...one.from, at: from } } : one)),
    ending,
    states: statesOf(run, verdict, from, now),
    cursor: {
      at: now,
      isCut: from > -1,
      isCluster: plan.isCluster,
      flights: stepping.withMessages ? flightsOf(run, plan) : [],
      words: stepping.withMessages ? flightWords(run) : null,
    },
  };
}

function firstShown(spans: readonly StorySpan[], happenings: readonly Happening[], now: Moment): Moment {
  const edges = spans.filter(({ labels }) => labels.length > 0).flatMap(({ from, to }) => [from, to]);
  const moments = [...new Set([...edges, ...happenings.map(({ at }) => at)])].filter((at) => at <= now);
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

/** Each bar drains to the share of its lease that is left. A lease that still runs also says how long it has. */
function leaseSpans(run: StoryRun, holds: readonly Hold[]): StorySpan[] {
  return heldSpans(run, holds).map((span, at) => {
    const { who, of, until, terms, ended, end } = holds[at] as Hold;
    const term = terms.at(-1);
    // A key on one server of several is not the lock yet.
    const labels = [...new Set([...(of > 1 ? [`${who}’s key`] : span.labels), who])];
    if (!term || term.until >= FOREVER || term.lasts <= 0) return { ...span, labels, left: null };
    const leftMs = ended === 'expired' ? 0 : term.until - (end === never ? run.events.endsAt : until);
    const timed = end === never ? [`${labels[0]}, ${duration(run, leftMs)} left`] : [];
    return { ...span, labels: [...timed, ...labels], left: Math.max(0, Math.min(1, leftMs / term.lasts)) };
  });
}

const oncePerMoment = (all: readonly Happening[]): Happening[] =>
  all.filter(({ at, label }, index) => all.findIndex((one) => one.at === at && one.label === label) === index);

/** The faults that a finished story leaves out, since their effects show elsewhere. */
function serverTrouble(run: StoryRun, plan: LockPlan): Happening[] {
  const { pauses, partitions, disconnections, crashes } = run.events;
  const onServers = [
    ...pauses.map(({ who, from, until, step }) => ({
      who,
      at: from,
      step,
      label: `frozen ${duration(run, until - from)}`,
    })),
    ...partitions.map(({ who, at, step }) => ({ who, at, step, label: 'cut off' })),
    ...crashes.flatMap(({ who, restartedAt, restartedIn, wiped }) =>
      restartedAt === null
        ? []
        : { who, at: restartedAt, step: restartedIn, label: wiped ? 'restarts empty' : 'restarts' },
    ),
  ].filter(({ who }) => !isClient(run, who));
  const dropped = disconnections.map(({ who, at, step }) => ({ who, at, step, label: 'connection drops' }));
  return [...onServers, ...dropped].map(({ who, at, step, label }) => {
    const lane = isClient(run, who) ? who : plan.serverLane(who);
    return { kind: 'fault', lane, at: moment(at, step), who: null, label, says: `${who}: ${label}.` };
  });
}

/** A client's first request that each holder keeps out. */
function turnedAway({ events: { failures, messages } }: StoryRun, holds: readonly Hold[]): Happening[] {
  const asked = failures
    .filter(({ op, why }) => op === 'acquire' && why === 'held')
    .flatMap(({ who, step }) => {
      const request = messages.findLast(
        (one) => one.from === who && one.deliveredAt !== null && (one.endedIn ?? 0) < step,
      );
      const at = moment(request?.deliveredAt ?? 0, request?.endedIn ?? null);
      const hold = holds.findLast((one) => one.who !== who && one.start < at && at < one.end);
      return hold ? { who, hold, at } : [];
    });
  return asked
    .filter(({ who, hold }, index) => asked.findIndex((one) => one.who === who && one.hold === hold) === index)
    .map(({ who, hold, at }) => toLock(who, hold, at, 'refused', 'asks'));
}

/** Clients that stop without having done their work. A deadlock's victim has its own mark. */
function givingUp({ events }: StoryRun, { outcomeWords }: Stepping): Happening[] {
  return events.endings
    .filter(({ outcome }) => outcome !== 'done' && outcome !== 'deadlock' && outcome !== 'refused')
    .map(({ who, at, step, outcome }) => {
      const label = outcomeWords(outcome);
      return { kind: 'note', lane: who, at: moment(at, step), who, label, says: `${who}: ${label}.` };
    });
}
