// What a reader gets for a run that breaks a guarantee: one sentence, the story, and its frames.
import { type Chronicle, chronicle, FOREVER, type Lease, listed, type Ms, type Trace } from '#lib/lock/index.ts';
import { toneOf } from '#lib/story/replay.ts';
import { moment, type StoryRun } from '#lib/story/run.ts';
import { layOutWithPlaces } from '#lib/story/still/layout.ts';
import type { BrokenRun, Frame, Guarantee } from '../question.ts';
import type { CodeProgram } from '../search/program.ts';
import { durationOf, ticksOf } from '../search/scale.ts';
import type { Searched } from '../search/search.ts';
import { effectOf } from './effects.ts';
import { narrate } from './frames.ts';

export function brokenRunOf(
  program: CodeProgram,
  { system, setup }: Searched,
  trace: Trace,
  guarantee: Guarantee,
): BrokenRun {
  const events = withTakeovers(withTokens(chronicle(trace, system)), trace);
  const duration = (ticks: Ms): string => durationOf(setup, ticks);
  const last = trace.steps.length - 1;
  // A client that has not begun is no part of the story.
  const begun = Object.keys(setup.starts).filter((who) => events.messages.some(({ from }) => from === who));
  const clients = Object.keys(setup.starts).filter((_, index, all) =>
    all.slice(index).some((who) => begun.includes(who)),
  );
  const { story, shownAt } = layOutWithPlaces({
    trace,
    events,
    clients,
    choices: {
      lock: 'redis',
      options: {},
      fence: program.hasTokens ? setup.fence : 'none',
      hold: setup.hold,
      stagger: 0,
      ttl: ticksOf(setup, Math.max(...program.leases)),
    },
    broken: [{ property: guarantee, step: last }],
    words: { harm: { 'one-believer': 'both are working', 'rising-tokens': 'tokens out of order' } },
    msPerSecond: 1000 / setup.msPerTick,
    moves: movesOf(trace),
  });
  const words = harmWords(guarantee, trace, events, duration(setup.within));
  const isAboutData = guarantee === 'no-lost-update' || guarantee === 'no-stale-write';
  const told = narrate({ trace, events, clients, alone: program.alone, isAboutData, duration });
  const frames = told.map(({ at, ...frame }) => ({
    ...frame,
    tone: toneOf(frame.words),
    // The harm shows only with the last sentence.
    until: Math.min(shownAt(at), story.ending.x - 0.001),
    seconds: (Math.floor(at) * setup.msPerTick) / 1000,
  }));
  const [opening] = frames;
  if (opening && setup.isOneProcess) opening.words = `${listed(clients)} are requests in one process. ${opening.words}`;
  const cursors = frames.at(-1)?.cursors ?? [];
  const ending: Frame = { words, tone: 'broken', until: 1, seconds: story.ending.seconds, cursors };
  return { words, story, frames: [...frames, ending] };
}

const verbs: { readonly [kind: string]: string } = { 'takes over': 'takes over', changes: 'sets its expiry' };

/** The first change of each kind that a client makes to another's lock. A deletion is the story's ending. */
function movesOf(trace: Trace): NonNullable<StoryRun['moves']> {
  const all = trace.steps.flatMap(({ at }, step) => {
    const effect = effectOf(trace, step);
    if (!effect || effect.who === effect.whose || effect.kind === 'deletes') return [];
    return { who: effect.who, at: moment(at.$at, step), verb: verbs[effect.kind] ?? `${effect.kind} it` };
  });
  return all.filter(({ verb }, at) => all.findIndex((other) => other.verb === verb) === at);
}

/** The engine reports a lock that is taken over as expired. */
function withTakeovers(events: Chronicle, trace: Trace): Chronicle {
  const isTaken = ({ untilStep }: Lease): boolean =>
    untilStep !== null && effectOf(trace, untilStep)?.kind === 'takes over';
  return {
    ...events,
    leases: events.leases.map((lease) => (isTaken(lease) ? { ...lease, ended: 'deleted by another' } : lease)),
  };
}

/** Redis knows nothing of tokens, so a lease has the token with which its holder goes to work at once. */
function withTokens(events: Chronicle): Chronicle {
  const leases = events.leases.map((lease) => {
    const next =
      events.leases.find(({ who, fromStep }) => who === lease.who && fromStep > lease.fromStep)?.fromStep ?? FOREVER;
    const belief = events.beliefs.find(
      ({ who, fromStep }) => who === lease.who && lease.fromStep < fromStep && fromStep < next,
    );
    return { ...lease, fence: belief && belief.from - lease.from <= 2 ? belief.fence : 0 };
  });
  return { ...events, leases };
}

function harmWords(
  guarantee: Guarantee,
  trace: Trace,
  { beliefs, leases, crashes, accesses, endings }: Chronicle,
  within: string,
): string {
  switch (guarantee) {
    case 'one-believer':
      return `${listed(
        beliefs
          .filter(({ until }) => until === null)
          .map(({ who }) => who)
          .sort(),
      )} work at the same time.`;
    case 'no-lost-update': {
      const [other, late] = accesses.filter(({ what, accepted }) => what === 'write' && accepted).slice(-2);
      return `${late?.who} overwrites ${other?.who}’s update without having read it.`;
    }
    case 'only-owner-releases': {
      const event = trace.steps.flatMap(({ events }) => events).findLast(({ kind }) => kind === 'freed');
      return event?.kind === 'freed' ? `${event.by} has deleted the lock that ${event.whose} holds.` : '';
    }
    case 'nobody-stuck': {
      const held = leases.findLast(({ ended }) => ended === null);
      if (!held) return `After ${within}, a waiting client still has no lock.`;
      if (
        endings.some(({ who }) => who === held.who) &&
        held.until < FOREVER &&
        trace.steps.every(({ move }) => move.kind === 'take') &&
        held.terms.length < 3
      )
        return `${held.who} has finished, but its lock blocks the others until the lease ends.`;
      const whose = crashes.some(({ who }) => who === held.who) ? `${held.who} is dead, and its` : `${held.who}’s`;
      return `${whose} lock ${held.until >= FOREVER ? 'never expires' : `still blocks the others after ${within}`}.`;
    }
    default:
      return trace.violations.find(({ property }) => property === guarantee)?.words ?? '';
  }
}
