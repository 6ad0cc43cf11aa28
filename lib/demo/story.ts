// The story of a demo's run.

import {
  chronicle,
  compile,
  type Lease,
  outcomeWords,
  type Scenario,
  type System,
  type Trace,
  USUAL,
} from '#lib/lock/index.ts';
import { perObject } from '#lib/memo.ts';
import type { StoryRun } from '#lib/story/run.ts';
import { maxLaneClients, type Rush, rushAt } from '#lib/story/rush.ts';
import { layOut } from '#lib/story/still/layout.ts';
import { lockPlanOf } from '#lib/story/still/lock-plan.ts';
import type { Story } from '#lib/story/story.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';
import { passedChecks } from './passed-checks.ts';
import { firstTrace, isFirstRun, type RunPosition } from './trace-of.ts';
import { toldTrace, wordingOf } from './wording.ts';

/** Only the story of a crowd has tickets. */
export type DemoStory = {
  readonly id: string;
  readonly title: string;
  readonly isBroken: boolean;
  readonly picture: Story;
  readonly tickets?: Rush['tickets'];
};

/** Of the run that the demo opens with. */
export const storyOf = perObject((scenario: Scenario): DemoStory => tellFirst(scenario, {}));

/** The same, for a reader who was asked what the store holds at the end. */
export const storyWithWrites = (scenario: Scenario): DemoStory => tellFirst(scenario, { withWrites: true });

function tellFirst(scenario: Scenario, options: Pick<StoryRun, 'withWrites'>): DemoStory {
  const system = compile(scenario);
  const trace = firstTrace(system);
  const { id, title } = scenario;
  if (isCrowd(scenario)) {
    return { id, title, isBroken: trace.violations.length > 0, ...rushAt(scenario, trace, trace.steps.length) };
  }
  const picture = layOut({ ...runOf(system, trace), ...options, words: scenario.words ?? {} });
  return { id, title, isBroken: picture.ending.isBroken, picture };
}

export const isCrowd = ({ clients }: Scenario): boolean => Object.keys(clients).length > maxLaneClients;

function runOf(system: System, trace: Trace): Omit<StoryRun, 'words' | 'voice'> {
  const { scenario } = system;
  return {
    trace,
    events: chronicle(trace, system),
    clients: Object.keys(scenario.clients),
    choices: {
      ...(scenario.madeFrom?.choices ?? USUAL),
      lock: scenario.backend,
      options: scenario.options ?? {},
      fence: scenario.resource,
    },
    broken: trace.violations,
    msPerSecond: msPerSecondOf(scenario),
  };
}

const leases = new WeakMap<Trace, readonly Lease[]>();

function leasesOf(system: System, trace: Trace): readonly Lease[] {
  const found = leases.get(trace) ?? chronicle(toldTrace(system, trace), system).leases;
  leases.set(trace, found);
  return found;
}

/** `isOver`: no step follows the cursor. */
type Telling = { readonly isOver: boolean; readonly withMessages?: boolean };

/** Of a run up to its cursor. */
export function storyAt(system: System, { trace, cursor }: RunPosition, telling: Telling): Story {
  const { isOver, withMessages = true } = telling;
  const { scenario } = system;
  const violations = trace.violations.filter(({ step }) => step < cursor);
  const broken = violations.map(({ property }) => property);
  const run = runOf(system, {
    start: trace.start,
    steps: toldTrace(system, trace).steps.slice(0, cursor),
    violations,
    broken,
  });
  const plan = lockPlanOf(system, [leasesOf(system, firstTrace(system)), leasesOf(system, trace)]);
  const { fine, ...words } = scenario.words ?? {};
  const isOwnRun = isFirstRun(system, trace);
  return layOut({
    ...run,
    words: { ...words, ...(isOwnRun && fine !== undefined && { fine }) },
    stepping: {
      plan,
      isOver,
      withMessages,
      checks: passedChecks(system, run.trace),
      withTokens: 'rising-tokens' in scenario.expect,
      outcomeWords: (outcome) => outcomeWords(scenario, outcome, wordingOf(scenario)),
    },
  });
}

/** In other scenarios, messages in flight only distract. */
export const isAboutMessages = ({ faults }: Scenario): boolean =>
  faults.some(({ kind }) => kind === 'loss' || kind === 'delay');
