// Sorts what an attack found.
import type { Checked, CheckOutcome, Goal, ViolatedFinding } from '#lib/code/question.ts';

export const violationsOf = ({ findings }: Checked): readonly ViolatedFinding[] =>
  findings.filter((finding) => finding.kind === 'violated');

/** Every goal was searched to its end and holds. A search that ran into a limit is no pass. */
export function isPass(outcome: CheckOutcome, goals: readonly Goal[]): boolean {
  if (outcome.kind !== 'checked') return false;
  const wasTried = ({ trouble, guarantee }: Goal): boolean =>
    outcome.findings.some((one) => one.trouble === trouble && one.guarantee === guarantee);
  return goals.every(wasTried) && outcome.findings.every(({ kind }) => kind === 'holds');
}
