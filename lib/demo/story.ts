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
import type { SceneWords, Stepping, StoryRun } from '#lib/story/run.ts';
import { maxLaneClients, type Rush, rushAt } from '#lib/story/rush.ts';
import { type LaidOut, layOut, layOutWithPlaces } from '#lib/story/still/layout.ts';
import { lockPlanOf } from '#lib/story/still/lock-plan.ts';
import type { Story } from '#lib/story/story.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';
import { passedChecks } from './passed-checks.ts';
import { firstTrace, isFirstRun } from './trace-of.ts';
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
      ...(scenario.words as SceneWords | undefined)?.lengths,
      lock: scenario.backend,
      options: scenario.options ?? {},
      fence: scenario.resource,
    },
    broken: trace.violations,
    msPerSecond: msPerSecondOf(scenario),
  };
}

type Telling = Partial<Pick<Stepping, 'withTokens' | 'question'>> & Pick<Stepping, 'isOver'>;

/** With all that happens in a run, for a reader who steps through it. */
export function steppedStoryOf(system: System, trace: Trace, telling: Telling): LaidOut {
  const { scenario } = system;
  const run = runOf(system, { ...toldTrace(system, trace), violations: trace.violations });
  const { fine, ...words } = scenario.words ?? {};
  return layOutWithPlaces({
    ...run,
    words: { ...words, ...(fine !== undefined && isFirstRun(system, trace) && { fine }) },
    stepping: {
      plan: lockPlanOf(system, [firstLeasesOf(system), run.events.leases]),
      withMessages: isAboutMessages(scenario),
      checks: passedChecks(system, run.trace),
      withTokens: 'rising-tokens' in scenario.expect,
      outcomeWords: (outcome) => outcomeWords(scenario, outcome, wordingOf(scenario)),
      ...telling,
    },
  });
}

const firstLeasesOf = perObject(
  (system: System): readonly Lease[] => chronicle(toldTrace(system, firstTrace(system)), system).leases,
);

/** In other scenarios, messages in flight only distract. */
const isAboutMessages = ({ faults }: Scenario): boolean =>
  faults.some(({ kind }) => kind === 'loss' || kind === 'delay');
