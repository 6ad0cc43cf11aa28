// The verdict on a repair, as the design screen reports it.

import type { AttackReport } from '#components/design/attack-report.tsx';
import { addressOf } from '#components/design/run-attack.ts';
import { lessonTokens, wordingOf } from '#lib/demo/wording.ts';
import { chronicle, compile, propertyById, replay, retell, verdictWords } from '#lib/lock/index.ts';
import { choicesWith, type Picks, type RepairPuzzle, repaired } from '#lib/puzzles/repair.ts';
import { describeRepair } from '#lib/puzzles/repair-design.ts';
import { costOf, finishes, type Judged } from '#lib/puzzles/repair-judgement.ts';
import { layOut } from '#lib/story/still/layout.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';

/** `best` is the cost of the cheapest repair. */
export function reportOfRepair(puzzle: RepairPuzzle, picks: Picks, judged: Judged, best: number): AttackReport {
  return { ...verdictOn(puzzle, picks, judged, best), ran: describeRepair(puzzle, picks) };
}

function verdictOn(puzzle: RepairPuzzle, picks: Picks, judged: Judged, best: number): Omit<AttackReport, 'ran'> {
  if (judged.kind === 'refused') {
    return { verdict: 'unknown', title: 'Not tested', run: null, conclusion: judged.why, notes: [] };
  }
  const made = repaired(puzzle, picks, finishes);
  if (made.kind === 'refused') return verdictOn(puzzle, picks, made, best);
  const words = { ...lessonTokens, ...puzzle.scene };
  const wording = wordingOf({ ...made.scenario, words });
  const results = judged.kind === 'holds' ? judged.promises : [judged];
  const notes = results.map(
    ({ promise, verdict }) =>
      `“${propertyById(promise)?.title}” ${verdictWords(verdict, promise === finishes ? 'sometimes' : 'always', wording)}`,
  );
  if (judged.kind === 'holds') {
    const total = costOf(puzzle, picks)?.total ?? best;
    return {
      verdict: 'holds',
      title: 'Solved',
      run: null,
      conclusion: total <= best ? 'That is the cheapest repair.' : 'Another repair needs fewer messages or less time.',
      notes,
    };
  }
  const { promise: property, verdict } = judged;
  const asked = repaired(puzzle, picks, property);
  const conclusion = 'Change the design, and test it again.';
  if (verdict.kind !== 'violated' || property === finishes || asked.kind === 'refused') {
    return {
      verdict: verdict.kind === 'violated' ? 'broken' : 'unknown',
      title: 'Not yet',
      run: null,
      conclusion,
      notes,
    };
  }
  const choices = choicesWith(puzzle, picks);
  const system = compile(asked.scenario);
  const trace = replay(system, verdict.script);
  const story = layOut({
    trace,
    events: chronicle(trace, system),
    clients: Object.keys(asked.scenario.clients),
    choices,
    // The search ends a run with the step that breaks the guarantee.
    broken: [{ property, step: trace.steps.length - 1 }],
    words,
    msPerSecond: msPerSecondOf(asked.scenario),
  });
  const happened = retell(system, trace, wording).violations.find((one) => one.property === property)!.words;
  const run = { story, happened, href: addressOf({ choices, property, script: verdict.script }) };
  return { verdict: 'broken', title: 'It breaks', run, conclusion, notes: [] };
}
