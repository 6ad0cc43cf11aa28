// What is known about a run when its mistake is looked for.
import type { Chronicle, CodeRequest, Ms, NodeId, RedisReply, Trace } from '#lib/lock/index.ts';
import type { Blame, BugCause } from '../question.ts';
import type { CodeProgram } from '../search/program.ts';
import { clientNames } from '../search/setup.ts';
import { commandsOf, type ExecutedCommand } from './commands.ts';
import { type RunTurn, turnsOf } from './turns.ts';

type Run = {
  readonly trace: Trace;
  readonly events: Chronicle;
  readonly msPerTick: number;
  readonly isOneProcess?: boolean;
  /** In ticks: after so long, the deadline in a lock's value may have passed. */
  readonly deadline?: Ms;
};

export type RunEvidence = Run & {
  readonly program: CodeProgram;
  readonly commands: readonly ExecutedCommand[];
  readonly turns: readonly RunTurn[];
  /** The commands of one client without a fault. */
  readonly usual: readonly ExecutedCommand[];
  readonly grantLine: number | null;
  readonly owner: BugCause;
};
/** One that `onlyExtends` a lease cannot let a second client in. */
export type Misstep = Blame & { readonly step: number; readonly onlyExtends?: boolean };

export function evidenceOf(program: CodeProgram, run: Run): RunEvidence {
  const { alone, lockKey, runner } = program;
  const { trace, events, isOneProcess } = run;
  const usual = commandsOf(alone.trace, alone.events, lockKey);
  const processes = clientNames.filter((name) => name in trace.start.nodes).slice(0, isOneProcess ? 1 : undefined);
  return {
    ...run,
    program,
    commands: commandsOf(trace, events, lockKey),
    turns: processes.flatMap((name) => turnsOf(trace, name, runner.histories(name))),
    usual,
    grantLine: usual.find(({ effect }) => effect === 'takes')?.line ?? null,
    owner: isOneProcess ? 'shared-owner' : 'same-owner',
  };
}

export const isScript = ({ name }: ExecutedCommand): boolean => /^(EVAL|DELEX|DELIFEQ)/.test(name);
export const isRead = ({ name }: ExecutedCommand): boolean => /^[HM]?GET(ALL)?$/.test(name);
export const hasFailed = ({ reply }: { readonly reply?: RedisReply }): boolean =>
  typeof reply === 'object' && reply !== null && 'error' in reply;
export const namesLock = ({ lockKey }: CodeProgram, { calls }: Pick<CodeRequest, 'calls'>): boolean =>
  calls.flat().some((word) => word === lockKey);
export const workLine = ({ alone }: CodeProgram): number | null =>
  alone.actions.find((action) => action.do === 'work')?.line ?? null;
export const timeAt = ({ trace }: RunEvidence, step: number): Ms => trace.steps[step]?.at.$at ?? 0;

/** The turns of the client's latest call, up to this step. */
export function callAt({ turns }: RunEvidence, who: NodeId, step: number): readonly RunTurn[] {
  const own = turns.filter((turn) => turn.who === who && turn.step <= step);
  return own.slice(own.findLastIndex(({ isCall }) => isCall));
}

/** The commands of the client's latest call, before this step. */
export function commandsInCall(evidence: RunEvidence, who: NodeId, step: number): readonly ExecutedCommand[] {
  const from = callAt(evidence, who, step)[0]?.step ?? 0;
  return evidence.commands.filter((one) => one.who === who && from < one.step && one.step < step);
}

export const isGrant = ({ effect }: ExecutedCommand): boolean => effect === 'takes' || effect === 'takes over';

/** Redis has carried the command out, but its reply is lost. */
export const isUnanswered = ({ events }: RunEvidence, { step }: ExecutedCommand): boolean =>
  events.messages.some(({ sentIn, from, lostAt }) => sentIn === step && from === 'redis' && lostAt !== null);

/** The client has sent the value that it reads here. */
export const hasWritten = (
  { commands }: RunEvidence,
  { who, reply }: ExecutedCommand,
  before = Number.POSITIVE_INFINITY,
): boolean => commands.some((one) => one.who === who && one.step < before && one.calls.flat().includes(String(reply)));

/** Why a release fails even without a fault. */
export function releaseCause({ alone, lockKey }: CodeProgram): BugCause {
  const worked = alone.events.beliefs[0]?.fromStep ?? 0;
  const script = commandsOf(alone.trace, alone.events, lockKey).findLast((one) => isScript(one) && one.step > worked);
  return script && hasFailed(script) && JSON.stringify(script.reply).includes('NOSCRIPT')
    ? 'missing-script'
    : 'failed-release';
}
