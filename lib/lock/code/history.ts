// The state of a client that is given as code. A running async function cannot be copied or compared, but it can be
// played again. So its state is its history: the list of what it has received. Each history runs once and gets a number.
import { NeedsClock, type RedisReply } from '../servers/redis/replies.ts';
import type { NodeId } from '../types/index.ts';

/** The code numbers its requests, timers and works. An answer names that number. */
export type Answer = 'call' | { readonly number: number; readonly value: RedisReply };
/** In the code's milliseconds. */
export type CodeClock = { readonly wall: number; readonly monotonic: number };
export type Turn = { readonly answer: Answer; readonly clock: CodeClock | null };

type Numbered = { readonly number: number; readonly line: number | null };
export type CodeRequest = Numbered & {
  readonly do: 'redis';
  readonly calls: readonly (readonly string[])[];
  readonly isTransaction: boolean;
};
export type CodeTimer = Numbered & { readonly do: 'timer'; readonly ms: number };
export type Action =
  | CodeRequest
  | CodeTimer
  | { readonly do: 'cancel'; readonly number: number }
  | (Numbered & { readonly do: 'work'; readonly token: number })
  /** Null for any other value, and for an error that the code throws on purpose. */
  | { readonly do: 'return'; readonly value: boolean | null };

export type Played = { readonly actions: readonly Action[]; readonly readsClock: boolean };

/** The engine has no interpreter, so it gets one. */
export type Code = {
  /** Does the file have variables that may outlive a call? */
  readonly keepsState: boolean;
  /** Plays the turns from the start, and returns what the code does in the last. */
  play(who: NodeId, turns: readonly Turn[]): Played;
};

/** The code cannot run. */
export class CodeError extends Error {
  readonly line: number | null;
  constructor(words: string, line: number | null) {
    super(words);
    this.line = line;
  }
}

export type History = Played & {
  readonly id: number;
  readonly turns: readonly Turn[];
  /** What has not been answered yet, oldest first. */
  readonly requests: readonly CodeRequest[];
  readonly timers: readonly CodeTimer[];
  /** In the latest call: has it ended, has it begun its work, and how many timers has it set before that? */
  readonly hasReturned: boolean;
  readonly hasWorked: boolean;
  readonly waits: number;
  /** By answer, and by answer and time where the code has read the clock. */
  readonly next: Map<string, History>;
};

export type Histories = {
  readonly keepsState: boolean;
  /** Number 0 is the empty history. */
  at(id: number): History;
  after(history: History, answer: Answer, clock: CodeClock | null): History;
};

export function historiesOf(code: Code, who: NodeId): Histories {
  const open: Open = { requests: [], timers: [], hasReturned: false, hasWorked: false, waits: 0 };
  const all: History[] = [{ ...open, actions: [], readsClock: false, id: 0, turns: [], next: new Map() }];
  return {
    keepsState: code.keepsState,
    at: (id) => all[id] as History,
    after(history, answer, clock) {
      const key = JSON.stringify(answer);
      const timedKey = `${key} ${clock?.wall} ${clock?.monotonic}`;
      const known = history.next.get(key) ?? history.next.get(timedKey);
      if (known) return known;
      const turns = [...history.turns, { answer, clock }];
      const played = code.play(who, turns);
      if (played.readsClock && clock === null) throw new NeedsClock();
      const made = { ...played, ...openAfter(history, answer, played), id: all.length, turns, next: new Map() };
      all.push(made);
      history.next.set(played.readsClock ? timedKey : key, made);
      return made;
    },
  };
}

type Open = Pick<History, 'requests' | 'timers' | 'hasReturned' | 'hasWorked' | 'waits'>;

function openAfter(before: Open, answer: Answer, { actions }: Played): Open {
  const isOpen = ({ number }: Numbered): boolean =>
    (answer === 'call' || answer.number !== number) &&
    !actions.some((action) => action.do === 'cancel' && action.number === number);
  const timers = actions.filter((action) => action.do === 'timer');
  const hasWorked = (answer !== 'call' && before.hasWorked) || actions.some((action) => action.do === 'work');
  return {
    requests: [...before.requests, ...actions.filter((action) => action.do === 'redis')].filter(isOpen),
    timers: [...before.timers, ...timers].filter(isOpen),
    hasReturned: (answer !== 'call' && before.hasReturned) || actions.some((action) => action.do === 'return'),
    hasWorked,
    waits: (answer === 'call' ? 0 : before.waits) + (hasWorked ? 0 : timers.length),
  };
}
