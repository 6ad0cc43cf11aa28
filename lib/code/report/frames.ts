// A run as steps for a reader: one sentence each, and the line that each client is on. Messages on their way and
// repeated attempts are left out.
import type { Chronicle, Ms, NodeId, Trace, TraceStep } from '#lib/lock/index.ts';
import { type Moment, moment } from '#lib/story/run.ts';
import type { Cursor } from '../question.ts';
import type { CodeTrial } from '../search/trial.ts';
import { type Effect, effectOf } from './effects.ts';
import { type CodeStop, commandName, cursorOf, placeWords, requestAt, requestIn, stopsOf } from './places.ts';

export type NarrationContext = {
  readonly trace: Trace;
  readonly events: Chronicle;
  readonly clients: readonly NodeId[];
  readonly alone: CodeTrial;
  /** Otherwise the reads and writes of the work are left out. */
  readonly isAboutData: boolean;
  duration(ticks: Ms): string;
};

export type NarratedStep = { readonly at: Moment; readonly words: string; readonly cursors: readonly Cursor[] };

/** `on` puts the acting client on another line than its usual one, for what it does in the background. */
type Sentence = { readonly words: string; readonly on?: Pick<Cursor, 'who' | 'line'> };

export function narrate(context: NarrationContext): readonly NarratedStep[] {
  const { trace, events, clients } = context;
  const stops = stopsOf(trace);
  const cursorsAt = (step: number, on?: Sentence['on']): Cursor[] =>
    clients.map((who, hue) => ({ ...cursorOf(trace, stops, step, who, hue), ...(on?.who === who && on) }));
  const stepBefore = (at: Ms): number => trace.steps.findLastIndex((step) => step.at.$at < at);
  const moves = trace.steps.flatMap((step, index) =>
    sentencesOf(context, stops, step, index).map(({ words, on }) => ({
      at: moment(step.at.$at, index),
      words,
      cursors: cursorsAt(index, on),
    })),
  );
  const expiries = events.leases
    .filter(({ ended }) => ended === 'expired')
    .map(({ who, until }) => ({
      at: moment(until, null),
      words: `${who}’s lease runs out.`,
      cursors: cursorsAt(stepBefore(until)),
    }));
  const wakings = events.pauses
    .filter(({ until }) => until <= events.endsAt)
    .map(({ who, until }) => ({
      at: moment(until, null),
      words: `${who} wakes up and goes on. It has not noticed the pause.`,
      cursors: cursorsAt(stepBefore(until)).map(
        (one): Cursor => (one.who === who ? { ...one, state: 'running' } : one),
      ),
    }));
  return withoutRepeats([...moves, ...expiries, ...wakings].sort((a, b) => a.at - b.at));
}

function withoutRepeats(all: readonly NarratedStep[]): readonly NarratedStep[] {
  return all.flatMap((one, index) => {
    const before = all.slice(0, index).filter(({ words }) => words === one.words).length;
    return before === 0 ? one : before === 1 ? { ...one, words: `Again: ${one.words}` } : [];
  });
}

function sentencesOf(
  context: NarrationContext,
  stops: readonly CodeStop[],
  step: TraceStep,
  index: number,
): readonly Sentence[] {
  const { trace, alone, duration } = context;
  const before = trace.steps[index - 1]?.world ?? trace.start;
  const { move, events, world } = step;
  const request = requestAt(trace, index);
  const place = (who: NodeId): string => placeWords(trace, stops, index, who, alone);
  if (move.kind === 'take' && request) {
    const { who, line } = request;
    const reply = world.pending.find((one) => one.id >= before.nextId && one.to === who)?.name;
    const answer = reply === undefined ? '' : ` and gets ${/^(OK|nil|-?\d+)$/.test(reply) ? reply : `“${reply}”`}`;
    return [
      {
        words: `${who} runs ${commandName(request)}${answer}.${effectWords(who, effectOf(trace, index))}`,
        on: { who, line },
      },
    ];
  }
  return events.flatMap((event): Sentence | [] => {
    switch (event.kind) {
      case 'answered': {
        const token = event.result.ok && event.result.fence ? ` with token ${event.result.fence}` : '';
        const open = world.pending.map(requestIn).find((one) => one?.who === event.who);
        const isEarly =
          open && !context.events.leases.some(({ who, fromStep }) => who === event.who && fromStep < index);
        const early = isEarly ? `, before Redis has answered its ${commandName(open)}` : '';
        return {
          words: `${event.who} starts its work${token}${early}.`,
          ...(isEarly && { on: { who: open.who, line: open.line } }),
        };
      }
      case 'accessed':
        if (!context.isAboutData) return [];
        return {
          words: event.accepted
            ? `${event.who} ${event.what}s ${event.value} ${event.what === 'read' ? 'from' : 'to'} the store.`
            : `The store refuses ${event.who}’s ${event.what}: its token is too old.`,
        };
      case 'paused':
        return {
          words: `${event.who} pauses here, ${place(event.who)}, for ${duration(event.until.$at - event.from.$at)}.`,
        };
      case 'crashed':
        return { words: `${event.who} crashes here, ${place(event.who)}.` };
      case 'jumped':
        return {
          words: `${event.who}’s clock jumps ${duration(Math.abs(event.by))} ${event.by > 0 ? 'ahead' : 'back'}.`,
        };
      case 'delayed': {
        const what = request
          ? `${event.from}’s ${commandName(request)}`
          : context.clients.includes(event.from)
            ? `${event.from}’s ${event.name.split(' ')[0]}`
            : `The answer to ${event.to}`;
        const lasts = move.kind === 'fault' && 'lasts' in move.fault ? move.fault.lasts : 0;
        return {
          words: `${what} is held up in the network for ${duration(lasts)}.`,
          ...(request && { on: { who: request.who, line: request.line } }),
        };
      }
      case 'lost': {
        if (!event.taken) return [];
        const last = stops.findLast(({ who, step: at, name }) => who === event.to && at < index && name !== 'the work');
        const { who, line, name } = request ? { ...request, name: commandName(request) } : (last as CodeStop);
        const what = request ? `${who}’s ${name} never reaches Redis` : `The answer to ${who}’s ${name} is lost`;
        return { words: `${what}, so the command fails with a timeout.`, on: { who, line } };
      }
      default:
        return [];
    }
  });
}

function effectWords(who: NodeId, effect: Effect | null): string {
  if (!effect) return '';
  switch (effect.kind) {
    case 'takes':
      return ` ${who} has the lock.`;
    case 'takes over':
      return ` It takes the lock over from ${effect.whose}.`;
    case 'releases':
      return ' The lock is free.';
    default:
      if (effect.whose === who) return ` That ${effect.isEndless ? 'removes' : 'sets'} its expiry.`;
      return ` That ${effect.kind === 'changes' ? 'changes the expiry of' : effect.kind} ${effect.whose}’s lock.`;
  }
}
