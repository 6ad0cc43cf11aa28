// `lab check`: searches, and prints each verdict with what it rests on.
import { searchedScenario } from '#content/scenarios/index.ts';
import {
  boundsOf,
  compile,
  type PropertyId,
  propertyById,
  questionOf,
  replay,
  type Scenario,
  type Verdict,
  verdictWords,
} from '#lib/lock/index.ts';
import { UsageError } from '#lib/node/cli/usage-error.ts';
import { flagNotesOf, propertiesOf, scenarioOf } from './asked.ts';
import { basisOf, type LabQuestion } from './basis.ts';
import { counterexampleLines, timesOf } from './counterexample.ts';
import { type Flags, type Print, programOnly } from './flags.ts';
import type { ProgressReporter } from './progress.ts';
import { nobodyFinishes, onEndsOfNetwork, searchOf } from './search.ts';
import { commandOf, commandOn } from './settings/command.ts';

function nothingHappens({ faults }: Scenario): string {
  return `But no client finishes ${faults.length > 0 ? 'after all of these faults' : 'its work'}, so this result says little.`;
}

function narrowedWords({ network: [fastest, slowest] }: Scenario): string {
  return `Heartbeats make the full search too large. This result is for runs in which every message takes ${fastest} ms, or every message ${slowest} ms. Runs that mix these times were searched only in part.`;
}

/** The library's own heartbeats can put an ordinary question beyond the limits, on a network that varies. */
function hasUnaskedHeartbeats({ scenario, property, choices }: LabQuestion): boolean {
  const [fastest, slowest] = scenario.network;
  return fastest < slowest && choices?.renew === 'auto' && questionOf(scenario, property).renews;
}

export function checkCommand(flags: Flags, print: Print, reporter: ProgressReporter): void {
  const idle = programOnly.find((flag) => flags.given.has(flag));
  if (idle) throw new UsageError(`--${idle} needs --program`);
  const [name] = flags.named;
  const choices = name === undefined ? flags.choices : null;
  // A mistake in any of the questions is reported before the first search.
  const questions = propertiesOf(flags).map(
    (property): LabQuestion => ({ scenario: bounded(flags, searched(scenarioOf(flags, property))), property, choices }),
  );
  const reports = questions.map((asked) => {
    const { scenario, property } = asked;
    const kind = propertyById(property)?.kind ?? 'always';
    const say = (...lines: readonly string[]) => {
      reporter.done();
      for (const line of flags.json ? [] : lines) print(line);
    };
    let isHeaded = false;
    const head = (answer: Verdict['kind']) => {
      if (!isHeaded) say(`${property}: ${answer}`);
      isHeaded = true;
    };
    const mayShortCut = !flags.given.has('timing') && !flags.given.has('max-states');
    const began = performance.now();
    const full = searchOf(scenario, property, reporter, { mayShortCut, broken: () => head('violated') });
    const mayNarrow = full.kind === 'unknown' && kind === 'always' && mayShortCut && hasUnaskedHeartbeats(asked);
    const verdict = (mayNarrow && onEndsOfNetwork(scenario, property, reporter)) || full;
    const isNarrowed = verdict !== full && verdict.kind === 'holds';
    const ms = Math.round(performance.now() - began);
    // The verdict comes first, since its basis takes more searches.
    head(verdict.kind);
    say(`  ${verdictWords(verdict, kind)} ${ms} ms.`);
    if (name && scenario.id !== name) say(`  Searched on ${scenario.id}.`);
    if (verdict.kind === 'violated') say(`  ${verdict.words}`);
    const note =
      verdict.kind === 'holds' && kind === 'always' && nobodyFinishes(scenario, reporter)
        ? nothingHappens(scenario)
        : null;
    const narrowed = isNarrowed ? [narrowedWords(scenario)] : [];
    const basis = [...narrowed, ...flagNotesOf(flags, property), ...basisOf(asked, verdict)];
    say(...[...(note ? [note] : []), ...basis].map((line) => `  ${line}`));
    const trace = 'script' in verdict && verdict.script ? replay(compile(scenario), verdict.script) : null;
    if (verdict.kind === 'violated' && trace) say(...counterexampleLines(trace));
    const { timing, states } = boundsOf(scenario);
    const command = name === undefined ? commandOf(flags.choices, property) : commandOn(name, property, timing, states);
    return {
      ...reportOf(scenario, property, verdict, ms),
      times: trace && timesOf(trace),
      note,
      basis,
      command,
      choices,
    };
  });
  if (flags.json) print(JSON.stringify(reports.length === 1 ? reports[0] : reports, null, 2));
}

/** A crowd has too many schedules, so it names a smaller model to search. */
function searched(scenario: Scenario): Scenario {
  return scenario.searchOn ? (searchedScenario(scenario.id) ?? scenario) : scenario;
}

function bounded({ given, choices }: Flags, scenario: Scenario): Scenario {
  const bounds = boundsOf(scenario);
  const timing = given.has('timing') ? choices.timing : bounds.timing;
  const states = given.has('max-states') ? choices.maxStates : bounds.states;
  if (states === 0) throw new UsageError('--max-states must be above 0');
  return { ...scenario, bounds: { ...bounds, timing, states } };
}

export function reportOf(scenario: Scenario, property: PropertyId, verdict: Verdict, ms: number) {
  return {
    kind: verdict.kind,
    scenario: scenario.id,
    lock: scenario.backend,
    property,
    faults: Object.fromEntries(scenario.faults.map(({ kind, atMost }) => [kind, atMost])),
    faultsUsed: verdict.kind === 'violated' ? verdict.faults : null,
    states: verdict.states,
    depth: verdict.depth,
    timing: verdict.timing,
    script: 'script' in verdict ? (verdict.script ?? null) : null,
    words: verdict.kind === 'violated' ? verdict.words : null,
    stoppedBy: verdict.kind === 'unknown' ? verdict.stoppedBy : null,
    ms,
  };
}
