// What is known about a run when its mistake is looked for.
import type { Chronicle, NodeId, Trace } from '#lib/lock/index.ts';
import type { Blame, BugCause } from '../question.ts';
import type { CodeProgram } from '../search/program.ts';
import { commandsOf, type ExecutedCommand } from './commands.ts';

export type RunEvidence = {
  readonly program: CodeProgram;
  readonly trace: Trace;
  readonly events: Chronicle;
  readonly commands: readonly ExecutedCommand[];
  /** The commands of one client without a fault. */
  readonly usual: readonly ExecutedCommand[];
  readonly grantLine: number | null;
  readonly owner: BugCause;
};
export type Misstep = Blame & { readonly step: number };

export const isScript = ({ name }: ExecutedCommand): boolean => /^(EVAL|DELEX|DELIFEQ)/.test(name);
export const isRead = ({ name }: ExecutedCommand): boolean => /^[HM]?GET(ALL)?$/.test(name);
export const hasFailed = ({ reply }: ExecutedCommand): boolean =>
  typeof reply === 'object' && reply !== null && 'error' in reply;
export const hasHeld = ({ leases }: Chronicle, who: NodeId, step: number): boolean =>
  leases.some((lease) => lease.who === who && lease.fromStep < step);
export const workLine = ({ alone }: CodeProgram): number | null =>
  alone.actions.find((action) => action.do === 'work')?.line ?? null;

/** The client has sent the value that it reads here. */
export const hasWritten = (
  { commands }: RunEvidence,
  { who, reply }: ExecutedCommand,
  before = Number.POSITIVE_INFINITY,
): boolean => commands.some((one) => one.who === who && one.step < before && one.calls.flat().includes(String(reply)));

/** Why a release fails even without a fault. */
export function releaseCause({ alone, lockKey }: CodeProgram): BugCause {
  const script = commandsOf(alone.trace, alone.events, lockKey).findLast(isScript);
  return script && hasFailed(script) && JSON.stringify(script.reply).includes('NOSCRIPT')
    ? 'missing-script'
    : 'failed-release';
}
