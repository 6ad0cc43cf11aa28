// Finds out whether a verdict would depend on a stub, or on a gap in the sandbox. Then there must be none.
import type { CodeFault } from '../../question.ts';
import type { WrapperCandidate } from './candidate.ts';
import { type Harness, runOf } from './harness.ts';

const maxBranches = 12;

const dependsOn = (label: string, how: string, line: number | null = null): CodeFault => ({
  line,
  words: `The verdict depends on “${label}”, which is not in the file: ${how}.`,
});

export function dependenciesOf(
  harness: Harness,
  { wrapper, run }: Pick<WrapperCandidate, 'wrapper' | 'run'>,
): readonly CodeFault[] {
  const { branches, called, errors, duration, wrapper: service } = run.notes;
  const faults = Object.entries(branches).flatMap(([label, line], at) => {
    const other = at < maxBranches ? runOf(harness, wrapper, label) : null;
    // A setting that turns the whole lock off does not make it another lock.
    const isOff = other?.works === false && other.taking.length === 0;
    return isOff || other?.summary === run.summary ? [] : dependsOn(label, 'it decides this branch', line);
  });
  const [call] = Object.entries(called);
  const lease = duration ?? call?.[0];
  if (lease && run.leases.length === 0) faults.push(dependsOn(lease, 'it may set the lease'));
  if (run.releases) return faults;
  if (call) faults.push(dependsOn(call[0], 'it may be what releases the lock', call[1]));
  if (service) faults.push(dependsOn(service, 'its commands may differ from a client’s, and the release fails'));
  const gaps = errors.filter(({ words }) => /^ReferenceError|not a function/.test(words));
  return [...faults, ...gaps.map(({ words, line }) => ({ line, words: `The code catches this error: ${words}` }))];
}
