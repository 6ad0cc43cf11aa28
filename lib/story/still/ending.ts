// How a story ends: where its run breaks a guarantee, or else where the design does its job.
import { bothWords } from '../account/labels.ts';
import { marksOfKind, type RunMark } from '../account/marks.ts';
import type { StoreAttempt } from '../account/store.ts';
import { changeBy, euros } from '../balance.ts';
import {
  type Moment,
  moment,
  type StoryEnding,
  type StoryRun,
  showsTokens,
  storeLane,
  tokenName,
  tokenValue,
} from '../run.ts';
import { unseenWrite } from '../store-lane.ts';
import type { StillAccount } from './still-account.ts';
import { prizeOf } from './words.ts';

/** `about` decides what else the story shows. `move` is a last arrow that no other part draws. */
export type StoryOutcome = StoryEnding & {
  readonly about: 'data' | 'lock' | 'waiting';
  readonly move?: RunMark;
};

type Broken = (account: StillAccount, step: number) => Omit<StoryOutcome, 'isBroken'> | undefined;

const momentOf = ({ trace }: StoryRun, step: number): Moment => moment(trace.steps[step]?.at.$at ?? 0, step);

/** Leaves room for what begins at that moment. */
const justAfter = (at: Moment): Moment => at + 0.000_01;

const atStore =
  (otherwise: string, losesWrite = true): Broken =>
  ({ run }, step) => {
    const write = run.events.accesses.findLast((one) => one.what === 'write' && one.step <= step);
    if (!write) return undefined;
    const at = moment(write.at, write.step);
    const victim = losesWrite ? unseenWrite(run, write)?.who : undefined;
    const lost = victim && `${run.voice.name(victim)}’s ${run.words.balance ? euros(changeBy(run, victim)) : 'write'}`;
    return { about: 'data', lane: storeLane, at, label: lost ? `${lost} is lost` : otherwise };
  };

const foreignRelease: Broken = ({ run, marks }, step) => {
  const move = marksOfKind(marks, 'release').find(({ arrow, hold }) => arrow === 'write' && hold.untilStep === step);
  return (
    move && {
      about: 'lock',
      lane: move.lane,
      at: move.at,
      label: `${run.voice.name(move.hold.who)}’s lock is deleted`,
      move,
    }
  );
};

const foreignRenewal: Broken = ({ run, holds }, step) => {
  const hold = holds.findLast(({ fromStep }) => fromStep < step);
  return (
    hold && {
      about: 'lock',
      lane: hold.lane,
      at: momentOf(run, step),
      label: `${run.voice.name(hold.who)}’s lease is changed`,
    }
  );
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
  if (!belief || attempts.some(({ arrow }) => arrow === 'refused')) return undefined;
  return { about: 'lock', lane: belief.who, at: momentOf(run, step), label: bothWords(run.voice), isOverlap: true };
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
    return { ...wait, at: end, label: `blocked for ${run.voice.duration(roughly(run, Math.floor(end) - asked))}` };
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

export function endingOf(account: StillAccount): StoryOutcome {
  const { run, attempts } = account;
  for (const [property, find] of harms) {
    const step = run.broken.find((one) => one.property === property)?.step;
    const found = step === undefined ? undefined : find(account, step);
    if (found) return { ...found, isBroken: true, label: run.words.harm?.[property] ?? found.label };
  }
  const refusal = attempts.find(({ arrow }) => arrow === 'refused');
  const unexplained = run.broken.find(({ property }) => !(refusal && property === 'one-believer'));
  if (unexplained) {
    const at = momentOf(run, unexplained.step);
    const label = otherHarms[unexplained.property] ?? 'a guarantee breaks';
    return { about: 'lock', isBroken: true, lane: run.clients[0] ?? storeLane, at, label };
  }
  if (noneFinishes(run)) {
    const at = moment(run.events.endsAt, run.trace.steps.length - 1);
    return { about: 'data', isBroken: false, isUnproven: true, lane: storeLane, at, label: 'no client finishes' };
  }
  if (refusal)
    return { about: 'data', isBroken: false, lane: storeLane, at: refusal.at, label: refusalWords(run, refusal) };
  return { ...(harmlessRelease(account) ?? tooLittle(account) ?? orderlyEnd(account)), isBroken: false };
}

/** No client has done its work, and none still can. */
function noneFinishes({ events: { endings, crashes }, clients, stepping }: StoryRun): boolean {
  if (endings.some(({ outcome }) => outcome === 'done')) return false;
  const stopped = [...endings, ...crashes.filter(({ restartedAt }) => restartedAt === null)];
  return stepping?.isOver ?? clients.every((who) => stopped.some((one) => one.who === who));
}

function refusalWords(run: StoryRun, attempt: StoreAttempt): string {
  if (attempt.kind === 'access' && showsTokens(run)) {
    return `refused: ${tokenValue(run, attempt.access.fence)} < ${tokenValue(run, attempt.access.seen)}`;
  }
  return run.words.refused ?? (attempt.kind === 'repeat' ? 'not done again' : 'refused');
}

function harmlessRelease({ run, marks }: StillAccount): Omit<StoryOutcome, 'isBroken'> | undefined {
  const move = marksOfKind(marks, 'release').find(({ arrow }) => arrow === 'refused');
  return (
    move && {
      about: 'lock',
      lane: move.lane,
      at: move.at,
      label: `${run.voice.name(move.hold.who)} keeps its lock`,
      move,
    }
  );
}

/** A client has waited its turn, reads the new balance and writes nothing. */
function tooLittle({ run: { words }, attempts }: StillAccount): Omit<StoryOutcome, 'isBroken'> | undefined {
  const last = attempts.at(-1);
  if (!words.balance || !words.fine || last?.arrow !== 'read') return undefined;
  return { about: 'waiting', lane: storeLane, at: last.at, label: words.fine };
}

/** The next client gets the lock or is turned away. Without a second client at the lock, the last write ends it. */
function orderlyEnd({ run, holds, marks, attempts }: StillAccount): Omit<StoryOutcome, 'isBroken'> {
  const { beliefs, endsAt } = run.events;
  const [first] = holds;
  const next = beliefs.find(({ who }) => first && who !== first.who);
  if (next) {
    const label = run.words.fine ?? `${run.voice.name(next.who)} gets ${prizeOf(run)}`;
    return { about: 'waiting', lane: next.who, at: justAfter(moment(next.from, next.fromStep)), label };
  }
  const [move] = marksOfKind(marks, 'turned away');
  if (move)
    return {
      about: 'lock',
      lane: move.lane,
      at: move.at,
      label: run.words.fine ?? `${run.voice.name(move.who)} is turned away`,
      move,
    };
  const at = attempts.at(-1)?.at ?? moment(endsAt, run.trace.steps.length);
  return { about: 'data', lane: storeLane, at, label: run.words.fine ?? 'nothing breaks' };
}
