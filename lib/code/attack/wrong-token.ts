// Finds out why the tokens of a run do not rise with its grants.
import type { Belief } from '#lib/lock/index.ts';
import type { Blame } from '../question.ts';
import type { CodeProgram } from '../search/program.ts';
import { trial } from '../search/trial.ts';
import { type ExecutedCommand, keysIn } from './commands.ts';
import { commandsInCall, isGrant, type RunEvidence, workLine } from './evidence.ts';

export function wrongToken(evidence: RunEvidence): Blame | null {
  const { program, events } = evidence;
  const grantOf = ({ who, fromStep }: Belief): number =>
    commandsInCall(evidence, who, fromStep).findLast(isGrant)?.step ?? fromStep;
  const works = events.beliefs.toSorted((a, b) => grantOf(a) - grantOf(b));
  const at = works.findIndex(({ fence }, index) => index > 0 && fence <= (works[index - 1]?.fence ?? 0));
  if (at < 0) return null;
  if (followsClock(program)) return { cause: 'clock-token', line: workLine(program) };
  const [first, second] = works.slice(at - 1, at + 1).map((work) => drawOf(evidence, work));
  if (!first || !second || first.counter !== second.counter) return { cause: 'other', line: workLine(program) };
  return { cause: second.step < first.step ? 'late-token' : 'forgotten-token', line: second.line };
}

/** A client whose clock is ahead gets another token. */
function followsClock({ runner, lockKey, alone }: CodeProgram): boolean {
  const [ahead] = runner.readsClock() ? trial(runner, { lockKey, clientAhead: 'A' }).events.beliefs : [];
  return ahead !== undefined && ahead.fence !== alone.events.beliefs[0]?.fence;
}

type Draw = ExecutedCommand & { readonly counter: string };

/** The command that has written the token into a key, and has answered with it. */
function drawOf(evidence: RunEvidence, { who, fromStep, fence }: Belief): Draw | undefined {
  const { steps, start } = evidence.trace;
  const hasToken = (value: unknown): boolean => [value].flat().map(Number).includes(fence);
  const draws = commandsInCall(evidence, who, fromStep).flatMap((command) => {
    if (command.name === 'SETNX' || !hasToken(command.reply)) return [];
    const before = keysIn(steps[command.step - 1]?.world ?? start);
    return Object.entries(keysIn(steps[command.step]?.world ?? start))
      .filter(([key, entry]) => hasToken(entry.value) && JSON.stringify(entry) !== JSON.stringify(before[key]))
      .map(([counter]) => ({ ...command, counter }));
  });
  return draws.find(({ counter }) => counter !== evidence.program.lockKey) ?? draws[0];
}
