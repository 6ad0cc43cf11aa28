// Makes systems of the engine from one file of code. They share its histories, so no part of the code runs twice.
import {
  type Code,
  type CodeSettings,
  codeSystem,
  type Histories,
  historiesOf,
  type Ms,
  NeedsClock,
  type NodeId,
  type System,
} from '#lib/lock/index.ts';
import { runScript } from '../lua/run-script.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';

/** The code with one value for `ctx.ttl`. */
export type Runner = {
  readonly ttl: Ms;
  readonly code: Code;
  system(settings: Omit<CodeSettings, 'epoch'>): System;
  histories(client: NodeId): Histories;
  /** Call it with an error of a run. True if the run can be tried again, now with clocks. */
  recovers(error: unknown): boolean;
  readsClock(): boolean;
  /** Grows with the time that all runs have taken, but is the same on every machine. */
  effort(): number;
};

/** Any date will do. This one is easy to read past. */
export const epoch = 1_800_000_000_000;
/** In states of a search, which take about as long. */
const reactionEffort = 15;
const sandboxEffort = 25;

export function runnerOf(sandbox: Sandbox, ttl: Ms): Runner {
  const code = sandbox.codeWith(ttl);
  const known = new Map<NodeId, Histories>();
  const histories = (client: NodeId): Histories => {
    if (!known.has(client)) known.set(client, historiesOf(code, client));
    return known.get(client) as Histories;
  };
  let readsClock = false;
  let reactions = 0;
  return {
    ttl,
    code,
    histories,
    system(settings) {
      const system = codeSystem(histories, runScript, { ...settings, epoch: readsClock ? epoch : null });
      const counted = Object.entries(system.actors).map(([id, actor]) => {
        const on: typeof actor.on = (...input) => {
          reactions += 1;
          return actor.on(...input);
        };
        return [id, { on }];
      });
      return { ...system, actors: Object.fromEntries(counted) };
    },
    recovers(error) {
      if (!(error instanceof NeedsClock) || readsClock) return false;
      readsClock = true;
      return true;
    },
    readsClock: () => readsClock,
    effort: () => reactionEffort * reactions + sandboxEffort * sandbox.work(),
  };
}

/** For runs that no search judges. The code that only they reach still counts as never run. */
export function aside<Result>(sandbox: Sandbox, ttl: Ms, run: (runner: Runner) => Result): Result {
  const marks = sandbox.marks();
  sandbox.setMarks([]);
  const result = run(runnerOf(sandbox, ttl));
  sandbox.setMarks(marks);
  return result;
}
