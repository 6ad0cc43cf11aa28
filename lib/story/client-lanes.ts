// The clients' part of a story: when each believes that it holds the lock, and what keeps it from working.
import type { Message, Ms, NodeId } from '#lib/lock/index.ts';
import type { Hold } from './lock-lanes.ts';
import {
  duration,
  type Happening,
  isClient,
  jumpWords,
  type Moment,
  moment,
  never,
  type StoryRun,
  type StorySpan,
  showsTokens,
  tokenName,
  tokenValue,
} from './run.ts';

type Spell = { readonly kind: StorySpan['kind']; readonly who: NodeId; readonly from: Moment; readonly to: Moment };

const spell = (one: Spell, label: string, says = `${one.who} is ${label}.`): StorySpan => ({
  ...one,
  lane: one.who,
  labels: [label],
  says,
});

/** A story draws no time for a quick message. So a belief starts with its grant, and lasts until its write arrives. */
export function withQuickMessages(run: StoryRun, holds: readonly Hold[]): StoryRun {
  const isQuick = (from: Ms, to: Ms): boolean => to - from <= Math.min(run.choices.ttl / 6, 5 * run.msPerSecond);
  const beliefs = run.events.beliefs.map((belief) => {
    const { who, from, fromStep, until, untilStep } = belief;
    const grant = holds.findLast((one) => one.who === who && one.fromStep <= fromStep && isQuick(one.from, from));
    const write = run.events.accesses.find((one) => one.who === who && one.step > (untilStep ?? never));
    const isInTransit = write?.what === 'write' && until !== null && isQuick(until, write.at);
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
    const grant = whileDown.findLast((one) => one.who === who && isQuick(at, one.from));
    return grant ? { ...crash, at: grant.from, step: grant.fromStep + 0.5 } : crash;
  });
  return { ...run, events: { ...run.events, beliefs, endings, crashes } };
}

export function beliefSpans({ events: { beliefs } }: StoryRun): StorySpan[] {
  return beliefs.map(({ who, from, fromStep, until, untilStep }) => {
    const to = until === null ? never : moment(until, untilStep);
    return { kind: 'believed', lane: who, who, from: moment(from, fromStep), to, labels: [], says: null };
  });
}

export function troubleSpans(run: StoryRun): StorySpan[] {
  const { pauses, crashes, partitions } = run.events;
  const frozen = pauses.map(({ who, from, until, step }) =>
    spell(
      { kind: 'frozen', who, from: moment(from, step), to: until },
      `frozen ${duration(run, until - from)}`,
      `${who} freezes for ${duration(run, until - from)}.`,
    ),
  );
  const down = crashes.map(({ who, at, step, restartedAt, restartedIn }) => {
    const to = restartedAt === null ? never : moment(restartedAt, restartedIn);
    return spell({ kind: 'down', who, from: moment(at, step), to }, 'crashed', `${who} crashes.`);
  });
  const cut = partitions.map(({ who, at, step, until }) =>
    spell({ kind: 'cut off', who, from: moment(at, step), to: until }, 'cut off from the lock'),
  );
  return [...frozen, ...down, ...cut, ...busySpans(run)].filter(({ lane }) => isClient(run, lane));
}

/** Long work and a late clock are settings, not faults, so they show only where the scenario has words for them. */
function busySpans(run: StoryRun): StorySpan[] {
  const { words, choices, events, clients } = run;
  const [, second] = clients;
  if (words.lateClock && second) {
    const label = `clock ${duration(run, choices.stagger)} behind`;
    return [
      spell(
        { kind: 'busy', who: second, from: 0, to: choices.stagger },
        label,
        `${second}’s ${label.replace(' ', ' is ')}.`,
      ),
    ];
  }
  if (!words.busy) return [];
  const label = `${words.busy} ${duration(run, choices.hold)}`;
  return events.beliefs.map(({ who, from, fromStep }) => {
    const read = events.accesses.find((one) => one.who === who && one.what === 'read' && one.step > fromStep);
    const start = read ? moment(read.at, read.step) : moment(from, fromStep);
    return spell({ kind: 'busy', who, from: start, to: Math.floor(start) + choices.hold }, label, `${who} ${label}.`);
  });
}

/** From a client's first request until it has the lock or gives up, if another client is in its way. */
export function waitSpans(run: StoryRun, holds: readonly Hold[], end: Moment): StorySpan[] {
  const { beliefs, endings, messages } = run.events;
  const keys = [...new Set(holds.map(({ key }) => key))];
  return run.clients.flatMap((who) => {
    const first = holds[0];
    const own = holds.find((one) => one.who === who);
    const asked = messages.find(({ from }) => from === who);
    if (!first || !asked || (who === first.who && keys.length === 1)) return [];
    const belief = beliefs.find((one) => one.who === who);
    const ended = endings.find((one) => one.who === who);
    const from = Math.max(
      moment(asked.sentAt, asked.sentIn),
      ...keys.map((key) => holds.find((one) => one.key === key)?.start ?? 0),
    );
    // A deadlock is drawn as it stands, even if a client runs out of patience in its last moment.
    const isStuck = keys.length > 1 && !run.stepping && ended?.outcome !== 'deadlock' && ended?.at === Math.floor(end);
    const gaveUp = ended && !isStuck ? moment(ended.at, ended.step) : never;
    const to = belief ? moment(belief.from, belief.fromStep) : gaveUp;
    const wanted = keys.length > 1 ? keys.find((key) => key !== own?.key) : undefined;
    const label = wanted ? `waits for ${wanted}` : belief || to > end ? 'waits' : 'waits, gives up';
    return from < to ? [spell({ kind: 'waiting', who, from, to }, label, `${who} ${label}.`)] : [];
  });
}

/** Messages that a fault loses or delays, clocks that jump, and clients that a server aborts. */
export function clientFaults(run: StoryRun, holds: readonly Hold[]): Happening[] {
  const { messages, endings, clocks } = run.events;
  const request = run.words.request ?? 'request';
  const isLoss = ({ lostAt, endedIn }: Message): boolean => {
    const move = run.trace.steps[endedIn ?? -1]?.move;
    return lostAt !== null && move?.kind === 'fault' && move.fault.kind === 'loss';
  };
  const fault = (who: NodeId, at: Moment, label: string, says: string): Happening[] =>
    isClient(run, who) ? [{ kind: 'fault', lane: who, who: null, at, label, says }] : [];
  const lost = messages.filter(isLoss).flatMap(({ from, to, lostAt, endedIn }) => {
    const [who, what] = isClient(run, from) ? [from, request] : [to, 'reply'];
    return fault(who, moment(lostAt ?? 0, endedIn), `${what} lost`, `${who}’s ${what} is lost.`);
  });
  const late = messages.flatMap(({ from, to, sentAt, sentIn, deliveredAt, endedIn, delayedIn }): Happening[] => {
    const lane = holds.find(({ server }) => server === to)?.lane;
    if (delayedIn.length === 0 || deliveredAt === null || !lane || !isClient(run, from)) return [];
    const label = `${from}’s ${request} arrives late`;
    const sent = { lane: from, at: moment(sentAt, sentIn) };
    return [{ kind: 'write', lane, at: moment(deliveredAt, endedIn), from: sent, who: from, label, says: `${label}.` }];
  });
  const aborted = endings
    .filter(({ outcome }) => outcome === 'deadlock')
    .flatMap(({ who, at, step }) => fault(who, moment(at, step), 'deadlock: aborted', `${who} is aborted.`));
  const heldUp = messages
    .filter(({ to, delayedIn }) => delayedIn.length > 0 && isClient(run, to))
    .flatMap(({ to, sentAt, sentIn }) =>
      fault(to, moment(sentAt, sentIn), 'reply delayed', `${to}’s reply is delayed.`),
    );
  const jumps = clocks.flatMap(({ who, at, step, by }) =>
    by === null ? [] : fault(who, moment(at, step), jumpWords(run, by), `${who}’s ${jumpWords(run, by)}.`),
  );
  return [...lost, ...late, ...heldUp, ...jumps, ...aborted];
}

/** Tokens that no bar of the lock shows, since their clients have drawn them after the grant. */
export function lateTokens(run: StoryRun, holds: readonly Hold[]): Happening[] {
  return run.trace.steps.flatMap(({ at, events }, step) =>
    events.flatMap((event): Happening | [] => {
      if (event.kind !== 'answered' || !event.result.ok || event.result.fence === 0 || !showsTokens(run)) return [];
      const { who } = event;
      if (holds.findLast((hold) => hold.who === who && hold.fromStep < step)?.fence !== 0) return [];
      const label = `${tokenName(run)} ${tokenValue(run, event.result.fence)}`;
      return { kind: 'note', lane: who, at: moment(at.$at, step), who, label, says: `${who} draws ${label}.` };
    }),
  );
}
