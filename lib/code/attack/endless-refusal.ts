// Finds a waiter that gives up and works anyway, however long it waits first. Other clients can take a lock in turn for
// any length of time, so this waiter gets the replies of its first refusal again and again.
import type { CodeAction, CodeRequest, CodeTurn, RedisReply } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import type { CodeFlaw } from '../question.ts';
import type { CodeProgram } from '../search/program.ts';
import { epoch } from '../search/runner.ts';
import { trial } from '../search/trial.ts';
import { commandsOf } from './commands.ts';
import { workLine } from './evidence.ts';

/** A try takes two: its reply and its timer. */
const maxTurns = 4100;

const kindOf = ({ line, calls }: Pick<CodeRequest, 'line' | 'calls'>): string =>
  JSON.stringify([line, calls.map((words) => [words.slice(0, 2), words.length])]);

export function worksAfterRefusals(program: CodeProgram): CodeFlaw | false {
  const refusals = program.timers.length > 0 && !program.lostPatience() && refusalsOf(program);
  if (!refusals) return false;
  return program.aside(({ code }) => {
    const turns: CodeTurn[] = [];
    let open: { readonly action: Extract<CodeAction, { do: 'redis' | 'timer' }>; readonly due: number }[] = [];
    let answer: CodeTurn['answer'] = { call: 'B' };
    let now = 1;
    let askedAt: number | null = null;
    while (turns.push({ answer, clock: { wall: epoch + now, monotonic: now } }) <= maxTurns) {
      for (const action of code.play('B', turns).actions) {
        if (action.do === 'return') return false;
        if (action.do === 'work') {
          const words = `If other clients keep the lock busy for ${shortDuration((now - 1) / 1000)}, a waiter starts its work without it.`;
          const line = action.line === workLine(program) ? askedAt : action.line;
          return { cause: 'abandoned-wait', line, words };
        }
        if (action.do === 'cancel') open = open.filter((one) => one.action.number !== action.number);
        else open.push({ action, due: now + (action.do === 'timer' ? action.ms : 0) });
      }
      const next = open.sort((a, b) => a.due - b.due).shift();
      const value = next?.action.do === 'redis' ? refusals.get(kindOf(next.action)) : null;
      if (!next || value === undefined) return false;
      if (next.action.do === 'redis') askedAt = next.action.line;
      now = next.due;
      answer = { number: next.action.number, value };
    }
    return false;
  });
}

/** The replies that a waiter gets while another client holds the lock. Null unless they keep it out at first. */
function refusalsOf({ runner, lockKey, leases }: CodeProgram): ReadonlyMap<string, RedisReply | undefined> | null {
  const hold = Math.floor(0.9 * Math.min(...leases, 2 ** 26));
  const plan = { lockKey, second: 1, msPerTick: 1, hold, until: hold, isOnTime: true, maxSteps: 50 };
  const { trace, events } = trial(runner, plan);
  if (events.beliefs.map(({ who }) => who).join() !== 'A' || events.leases.length !== 1) return null;
  const refused = commandsOf(trace, events, lockKey).filter(({ who }) => who === 'B');
  return new Map(refused.map((command) => [kindOf(command), command.reply]));
}
