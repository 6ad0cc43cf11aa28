// How a story ends: where its run breaks a guarantee, or else where the design does its job.
import type { NodeId } from '#lib/lock/index.ts';
import { changeBy, euros } from './balance.ts';
import type { Hold } from './lock-lanes.ts';
import {
  duration,
  type Happening,
  type Moment,
  moment,
  type StoryEnding,
  type StoryRun,
  storeLane,
  tokenName,
} from './run.ts';
import { unseenWrite, type WriteAttempt } from './store-lane.ts';

/**
 * `about` decides what else the story shows. `move` is a last arrow that no other part draws. At `blockedAt`, a
 * client has waited too long.
 */
export type StoryOutcome = StoryEnding & {
  readonly about: 'data' | 'lock' | 'waiting';
  readonly move?: Happening;
  readonly blockedAt?: Moment;
};

type Parts = { readonly run: StoryRun; readonly holds: readonly Hold[]; readonly attempts: readonly WriteAttempt[] };
type Broken = (parts: Parts, step: number) => Omit<StoryOutcome, 'isBroken'> | undefined;

const momentOf = ({ trace }: StoryRun, step: number): Moment => moment(trace.steps[step]?.at.$at ?? 0, step);

/** Leaves room for what begins at that moment. */
const justAfter = (at: Moment): Moment => at + 0.000_01;

export function toLock(who: NodeId, { lane }: Hold, at: Moment, kind: 'write' | 'refused', verb: string): Happening {
  return { kind, lane, at, from: { lane: who, at }, who, label: `${who} ${verb}`, says: `${who} ${verb}.` };
}

const atStore =
  (otherwise: string, losesWrite = true): Broken =>
  ({ run }, step) => {
    const write = run.events.accesses.findLast((one) => one.what === 'write' && one.step <= step);
    if (!write) return undefined;
    const at = moment(write.at, write.step);
    const victim = losesWrite ? unseenWrite(run, write)?.who : undefined;
    const lost = victim && (run.words.balance ? euros(changeBy(run, victim)) : `${victim}’s write`);
    return { about: 'data', lane: storeLane, at, label: lost ? `${lost} is lost` : otherwise };
  };

const foreignRelease: Broken = ({ run, holds }, step) => {
  const hold = holds.find(({ untilStep }) => untilStep === step);
  const who = run.events.messages.find(({ endedIn }) => endedIn === step)?.from;
  if (!hold || !who) return undefined;
  const isAgain = holds.some((one) => one.who === who && one.ended === 'released');
  const move = toLock(who, hold, hold.end, 'write', isAgain ? 'releases again' : 'releases');
  return { about: 'lock', lane: hold.lane, at: hold.end, label: `${hold.who}’s lock is deleted`, move };
};

const foreignRenewal: Broken = ({ run, holds }, step) => {
  const hold = holds.findLast(({ fromStep }) => fromStep < step);
  return hold && { about: 'lock', lane: hold.lane, at: momentOf(run, step), label: `${hold.who}’s lease is changed` };
};

const sameToken: Broken = ({ run, holds }, step) => {
  const hold = holds.find(({ fromStep }) => fromStep === step);
  const isSame = holds.some((one) => one !== hold && one.fence === hold?.fence);
  const label = isSame ? `the same ${tokenName(run)} again` : `a lower ${tokenName(run)}`;
  if (hold) return { about: 'lock', lane: hold.lane, at: justAfter(hold.start), label };
  // A client may draw its token after the grant.
  const who = run.trace.steps[step]?.events.find((event) => event.kind === 'answered')?.who;
  return who === undefined ? undefined : { about: 'lock', lane: who, at: justAfter(momentOf(run, step)), label };
};

/** Two believers do no harm in a run in which the store turns one of them away. */
const twoBelievers: Broken = ({ run, attempts }, step) => {
  const belief = run.events.beliefs.findLast(({ fromStep }) => fromStep <= step);
  if (!belief || attempts.some(({ why }) => why !== null)) return undefined;
  return { about: 'lock', lane: belief.who, at: momentOf(run, step), label: 'both think they hold it' };
};

const stuck: Broken = ({ run, holds }, step) => {
  const { beliefs, crashes, endings, messages } = run.events;
  // A belief may be drawn from its grant on, but the wait ends only with the reply.
  const answered = run.trace.steps
    .slice(0, step)
    .flatMap(({ events }) => events)
    .flatMap((event) => (event.kind === 'answered' && event.op === 'acquire' && event.result.ok ? event.who : []));
  const waiting = run.clients.filter((who) => !answered.includes(who) && !crashes.some((one) => one.who === who));
  const who = waiting.at(-1);
  const lane = holds.at(-1)?.lane;
  const at = justAfter(momentOf(run, step));
  // The next client would wait, although none does yet.
  if (!who) return lane === undefined ? undefined : { about: 'lock', lane, at, label: 'blocks every other client' };
  const served = beliefs.find((one) => one.who === who);
  const gaveUp = endings.find((one) => one.who === who && one.step < step);
  const wait = { about: 'waiting', lane: who, blockedAt: momentOf(run, step) } as const;
  if (served) {
    const asked = messages.find(({ from }) => from === who)?.sentAt ?? 0;
    const end = Math.max(moment(served.from, served.fromStep), wait.blockedAt);
    return { ...wait, at: end, label: `blocked for ${duration(run, roughly(run, Math.floor(end) - asked))}` };
  }
  return { ...wait, at: gaveUp ? moment(gaveUp.at, gaveUp.step) : at, label: 'still blocked' };
};

/** Whole minutes from two on. */
function roughly({ msPerSecond }: StoryRun, ms: number): number {
  const minute = 60 * msPerSecond;
  return ms < 2 * minute ? ms : minute * Math.floor(ms / minute);
}

/** The harm that a reader cares about most comes first. */
const harms: readonly (readonly [property: string, find: Broken])[] = [
  ['no-double-effect', atStore('done twice', false)],
  ['no-lost-update', atStore('a write is lost')],
  ['no-stale-write', atStore('a late write gets in')],
  ['only-owner-releases', foreignRelease],
  ['only-owner-renews', foreignRenewal],
  ['rising-tokens', sameToken],
  ['one-believer', twoBelievers],
  ['nobody-stuck', stuck],
];

const otherHarms: { readonly [property: string]: string } = {
  'one-holder': 'two hold the lock',
  'somebody-finishes': 'no client finishes',
  'external-consistency': 'commits out of order',
};

export function endingOf(parts: Parts): StoryOutcome {
  const { run, attempts } = parts;
  for (const [property, find] of harms) {
    const step = run.broken.find((one) => one.property === property)?.step;
    const found = step === undefined ? undefined : find(parts, step);
    if (found) return { ...found, isBroken: true, label: run.words.harm?.[property] ?? found.label };
  }
  const refusal = attempts.find(({ why }) => why !== null);
  const unexplained = run.broken.find(({ property }) => !(refusal && property === 'one-believer'));
  if (unexplained) {
    const at = momentOf(run, unexplained.step);
    const label = otherHarms[unexplained.property] ?? 'a guarantee breaks';
    return { about: 'lock', isBroken: true, lane: run.clients[0] ?? storeLane, at, label };
  }
  if (refusal?.why) return { about: 'data', isBroken: false, lane: storeLane, at: refusal.at, label: refusal.why };
  return { ...(harmlessRelease(parts) ?? tooLittle(parts) ?? orderlyEnd(parts)), isBroken: false };
}

function harmlessRelease({ run, holds }: Parts): Omit<StoryOutcome, 'isBroken'> | undefined {
  const failure = run.events.failures.find(({ op, why }) => op === 'release' && why === 'lost');
  const request = run.events.messages.findLast(
    ({ from, endedIn }) => from === failure?.who && endedIn !== null && endedIn < failure.step,
  );
  const at = moment(request?.deliveredAt ?? 0, request?.endedIn ?? null);
  const hold = holds.find(({ who, start, end }) => who !== failure?.who && start < at && at < end);
  if (!failure || !hold) return undefined;
  const move = toLock(failure.who, hold, at, 'refused', 'tries to release');
  return { about: 'lock', lane: hold.lane, at, label: `${hold.who} keeps its lock`, move };
}

/** A client has waited its turn, reads the new balance and writes nothing. */
function tooLittle({ run: { words }, attempts }: Parts): Omit<StoryOutcome, 'isBroken'> | undefined {
  const last = attempts.at(-1);
  if (!words.balance || !words.fine || last?.kind !== 'read') return undefined;
  return { about: 'waiting', lane: storeLane, at: last.at, label: words.fine };
}

/** The next client gets the lock or is turned away. Without a second client at the lock, the last write ends it. */
function orderlyEnd({ run, holds, attempts }: Parts): Omit<StoryOutcome, 'isBroken'> {
  const { beliefs, failures, endsAt } = run.events;
  const [first] = holds;
  const next = beliefs.find(({ who }) => first && who !== first.who);
  if (next) {
    const label = run.words.fine ?? `${next.who} gets the lock`;
    return { about: 'waiting', lane: next.who, at: justAfter(moment(next.from, next.fromStep)), label };
  }
  const refused = failures.find(({ op, why }) => op === 'acquire' && why === 'held');
  if (refused && first) {
    const at = moment(refused.at, refused.step);
    const move = toLock(refused.who, first, at, 'refused', 'asks');
    return { about: 'lock', lane: first.lane, at, label: run.words.fine ?? `${refused.who} is turned away`, move };
  }
  const at = attempts.at(-1)?.at ?? moment(endsAt, run.trace.steps.length);
  return { about: 'data', lane: storeLane, at, label: run.words.fine ?? 'nothing breaks' };
}
