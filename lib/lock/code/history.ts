// The state of a client that is given as code. A running async function cannot be copied or compared, but it can be
// played again. So its state is its history: all that it has received. Each history runs once and gets a number.
import { NeedsClock, type RedisReply } from '../servers/redis/replies.ts';
import type { NodeId } from '../types/index.ts';

/** A client calls the code. The code numbers its requests, timers and works, and an answer names that number. */
export type CallAnswer = { readonly call: NodeId } | { readonly number: number; readonly value: RedisReply };
/** In the code's milliseconds. */
export type CodeClock = { readonly wall: number; readonly monotonic: number };
export type CodeTurn = { readonly answer: CallAnswer; readonly clock: CodeClock | null };

/** The error of a command whose request or reply is lost. */
export const TIMED_OUT = 'Command timed out';

/** `by`: the client in whose call it happens. */
type Placed = { readonly by: NodeId; readonly line: number | null };
type Numbered = Placed & { readonly number: number };
export type CodeRequest = Numbered & {
  readonly do: 'redis';
  readonly calls: readonly (readonly string[])[];
  readonly isTransaction: boolean;
};
export type CodeTimer = Numbered & { readonly do: 'timer'; readonly ms: number };
export type CodeAction =
  | CodeRequest
  | CodeTimer
  | { readonly do: 'cancel'; readonly number: number }
  | (Numbered & { readonly do: 'work'; readonly token: number })
  /** `value` is null for any other value, and for an error that the code throws on purpose, at `line`. */
  | (Placed & { readonly do: 'return'; readonly value: boolean | null });

export type Played = { readonly actions: readonly CodeAction[]; readonly readsClock: boolean };

/** The engine has no interpreter, so it gets one. */
export type Code = {
  /** False only if it is shown that no call leaves anything for the next. */
  readonly keepsState: boolean;
  /** Plays the turns from the start, and returns what the code does in the last. */
  play(who: NodeId, turns: readonly CodeTurn[]): Played;
};

/** The code cannot run. The `cause` is the line, if one is known. */
export class CodeError extends Error {}

export const codeError = (words: string, line: number | null): CodeError => new CodeError(words, { cause: line });
export const lineOf = ({ cause }: CodeError): number | null => (typeof cause === 'number' ? cause : null);

/** `waits`: how many timers it has set before its work. */
type Call = { readonly hasReturned: boolean; readonly hasWorked: boolean; readonly waits: number };

const NEW_CALL: Call = { hasReturned: false, hasWorked: false, waits: 0 };

export const callOf = ({ calls }: CodeHistory, client: NodeId): Call => calls[client] ?? NEW_CALL;

export type CodeHistory = Played & {
  readonly id: number;
  readonly before: CodeHistory | null;
  readonly turns: readonly CodeTurn[];
  /** What has not been answered yet, oldest first. */
  readonly requests: readonly CodeRequest[];
  readonly timers: readonly CodeTimer[];
  readonly works: readonly Numbered[];
  /** The latest call of each client. */
  readonly calls: { readonly [client: NodeId]: Call };
  /** No call is under way. */
  readonly hasReturned: boolean;
  /** By answer, and by answer and time where the code has read the clock. */
  readonly next: Map<string, CodeHistory>;
};

export type Histories = {
  readonly keepsState: boolean;
  /** Those that have run so far. Number 0 is the empty history. */
  readonly all: readonly CodeHistory[];
  at(id: number): CodeHistory;
  after(history: CodeHistory, answer: CallAnswer, clock: CodeClock | null): CodeHistory;
};

export function historiesOf(code: Code, who: NodeId): Histories {
  const open: Open = { requests: [], timers: [], works: [], calls: {}, hasReturned: true };
  const all: CodeHistory[] = [
    { ...open, actions: [], readsClock: false, id: 0, before: null, turns: [], next: new Map() },
  ];
  return {
    keepsState: code.keepsState,
    all,
    at: (id) => all[id] as CodeHistory,
    after(history, answer, clock) {
      const key = JSON.stringify(answer);
      const timedKey = `${key} ${clock?.wall} ${clock?.monotonic}`;
      const known = history.next.get(key) ?? history.next.get(timedKey);
      if (known) return known;
      const turns = [...history.turns, { answer, clock }];
      const played = code.play(who, turns);
      if (played.readsClock && clock === null) throw new NeedsClock();
      const open = openAfter(history, answer, played);
      const made = { ...played, ...open, id: all.length, before: history, turns, next: new Map() };
      const next = earlierRoundOf(made) ?? made;
      if (next === made) all.push(made);
      history.next.set(played.readsClock ? timedKey : key, next);
      return next;
    },
  };
}

type Open = Pick<CodeHistory, 'requests' | 'timers' | 'works' | 'calls' | 'hasReturned'>;

function openAfter(before: Open, answer: CallAnswer, { actions }: Played): Open {
  const isOpen = ({ number }: Numbered): boolean =>
    !('number' in answer && answer.number === number) &&
    !actions.some((action) => action.do === 'cancel' && action.number === number);
  const calls = { ...before.calls, ...('call' in answer && { [answer.call]: NEW_CALL }) };
  for (const [by, call] of Object.entries(calls)) {
    const count = (what: CodeAction['do']): number =>
      actions.filter((action) => action.do === what && 'by' in action && action.by === by).length;
    const hasWorked = call.hasWorked || count('work') > 0;
    const waits = call.waits + (hasWorked ? 0 : count('timer'));
    calls[by] = { hasReturned: call.hasReturned || count('return') > 0, hasWorked, waits };
  }
  return {
    requests: [...before.requests, ...actions.filter((action) => action.do === 'redis')].filter(isOpen),
    timers: [...before.timers, ...actions.filter((action) => action.do === 'timer')].filter(isOpen),
    works: [...before.works, ...actions.filter((action) => action.do === 'work')].filter(isOpen),
    calls,
    hasReturned: Object.values(calls).every(({ hasReturned }) => hasReturned),
  };
}

const SAME_ROUNDS = 2;

/**
 * A loop that outlives its call, such as a heartbeat that is never stopped, would make histories without end. If it has
 * done the same in several rounds, it is taken to go on like that.
 */
function earlierRoundOf(history: CodeHistory): CodeHistory | null {
  const roundOf = ({ actions, requests, timers, works, readsClock }: CodeHistory): string | null =>
    readsClock ||
    works.length > 0 ||
    actions.length !== requests.length + timers.length ||
    ![...requests, ...timers].every((one) => actions.includes(one))
      ? null
      : JSON.stringify(actions.map((action) => ({ ...action, number: 0 })));
  const round = history.hasReturned ? roundOf(history) : null;
  if (round === null) return null;
  const same: CodeHistory[] = [];
  for (let one = history.before; one?.hasReturned; one = one.before) if (roundOf(one) === round) same.push(one);
  return same.length >= SAME_ROUNDS ? (same[0] ?? null) : null;
}
