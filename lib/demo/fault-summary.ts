// One line about the faults of a run: those that have happened, or those that still can. Without it, a run without
// faults could look like a proof that the lock is safe.
import { type FaultRule, faultKinds, type System, type Trace, type Wording } from '#lib/lock/index.ts';
import { worldBefore } from './acts.ts';
import { faultTexts, timesWords } from './knobs-words.ts';
import { faultMoveWords } from './move-words.ts';
import { toldTrace, wordingOf } from './wording.ts';

export function troubleWords(system: System, trace: Trace): string {
  const { faults } = system.scenario;
  const { start, steps } = toldTrace(system, trace);
  const struck = steps.flatMap(({ move }, at) =>
    move.kind === 'fault' ? faultMoveWords(system, worldBefore(start, steps, at), move.fault) : [],
  );
  if (struck.length > 0) return `What goes wrong in this demo: ${struck.join(', then ')}.`;
  if (trace.violations.length > 0) return 'This demo needs no fault: the order of events alone breaks it.';
  const possible = faultKinds.flatMap((kind) =>
    mayStrike(
      faults.filter((rule) => rule.kind === kind),
      wordingOf(system.scenario),
    ),
  );
  return possible.length > 0
    ? `No fault has happened yet. Allowed: ${possible.join(', ')}. Choose a fault from the moves, or run the search.`
    : 'This demo allows no faults. Use the knobs to add one, or try the moves in a different order.';
}

function mayStrike(rules: readonly FaultRule[], { time }: Wording): readonly string[] {
  const times = rules.reduce((sum, { atMost }) => sum + atMost, 0);
  const [rule] = rules;
  if (!rule || times === 0) return [];
  const lengths = [...new Set(rules.flatMap(({ lasts = [], by = [] }) => [...lasts, ...by]))];
  const long = lengths.length === 0 ? '' : ` (${lengths.map(time).join(' or ')})`;
  return [`${faultTexts[rule.kind][0].toLowerCase()}${long} ${times === 1 ? 'once' : `up to ${timesWords(times)}`}`];
}
