// A run as the code sees it: each call, reply and timer that reaches a client, and what the client does then.
import {
  CodeError,
  type CodeHistory,
  type CodeRequest,
  codeMemory,
  type Histories,
  NeedsClock,
  type NodeId,
  type RedisReply,
  type Trace,
} from '#lib/lock/index.ts';

export type Timer = CodeHistory['timers'][number];

export type RunTurn = {
  readonly step: number;
  readonly who: NodeId;
  readonly isCall: boolean;
  /** The command that gets its `reply`, or the timer that fires. */
  readonly request?: CodeRequest;
  readonly reply?: RedisReply;
  readonly timer?: Timer;
  /** After the turn. */
  readonly history: CodeHistory;
  readonly histories: Histories;
};

/** The last turn of a call is missing if the process keeps nothing of that call. */
export function turnsOf({ start, steps }: Trace, process: NodeId, histories: Histories): readonly RunTurn[] {
  return steps.flatMap(({ world }, step): RunTurn | [] => {
    const history = histories.at(codeMemory(world, process)?.history ?? 0);
    const { before } = history;
    const answer = history.turns.at(-1)?.answer;
    if (!answer || !before || before.id !== codeMemory(steps[step - 1]?.world ?? start, process)?.history) return [];
    if ('call' in answer) return { step, who: answer.call, isCall: true, history, histories };
    const isAnswered = ({ number }: { readonly number: number }): boolean => number === answer.number;
    const request = before.requests.find(isAnswered);
    const timer = before.timers.find(isAnswered);
    const who = (request ?? timer ?? before.works.find(isAnswered))?.by ?? process;
    return { step, who, isCall: false, request, reply: answer.value, timer, history, histories };
  });
}

/** Plays a turn that the run does not have. Null if the code cannot run it. */
export function tryTurn(histories: Histories, ...turn: Parameters<Histories['after']>): CodeHistory | null {
  try {
    return histories.after(...turn);
  } catch (error) {
    if (error instanceof CodeError || error instanceof NeedsClock) return null;
    throw error;
  }
}

/** Whether the code would do the same up to the `last` turn, had it got this reply in the `changed` one. */
export function doesTheSame(changed: RunTurn, reply: RedisReply, last: RunTurn): boolean {
  const real: CodeHistory[] = [];
  for (let one: CodeHistory | null = last.history; one && one !== changed.history.before; one = one.before)
    real.unshift(one);
  let other = changed.history.before;
  return real.every(({ turns, actions }, at) => {
    const turn = turns.at(-1);
    if (!turn || !other) return false;
    other = tryTurn(changed.histories, other, at === 0 ? { ...turn.answer, value: reply } : turn.answer, turn.clock);
    return JSON.stringify(other?.actions) === JSON.stringify(actions);
  });
}
