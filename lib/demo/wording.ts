// The seconds, tokens and names in which a scenario is told. The engine makes its texts with them.
import {
  type Choices,
  FOREVER,
  retell,
  type Scenario,
  type System,
  type Trace,
  type Wording,
} from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';
import { isRealLength, msPerSecondOf, namesOf, termsOf, timeWords, tokenNumber } from '#lib/story/terms.ts';

/** An attack on a design without a lease shows its scale in its other lengths. */
export const countsRealTime = ({ ttl, hold, stagger, options, faults }: Choices): boolean =>
  [ttl, hold, stagger, options.retry?.[0] ?? 0, ...faults.map(({ lasts = 0 }) => lasts)].some(isRealLength);

/** The lessons' tokens are 34 and 35. */
export const lessonTokens = { earlierGrants: 33 } as const;

/** The example of most demos: A adds €20 to Ann's €100, and B adds €50. */
export const payments: SceneWords = {
  ...lessonTokens,
  store: 'Ann’s total',
  writes: 'saves',
  balance: { start: 100, changes: [20, 50] },
};

/** The scene of an experiment, by its clients' task. */
const scenes: Readonly<Record<string, SceneWords>> = {
  'add one': payments,
  'book a seat': { store: 'seat 14A', writes: 'sells' },
  'charge for one purchase': { store: 'card', writes: 'charges' },
};

export const sceneOf = ({ clients }: Scenario): SceneWords => ({
  ...lessonTokens,
  ...scenes[Object.values(clients)[0]?.name ?? ''],
});

export function wordingOf(scenario: Scenario): Wording {
  const { token = 'token', balance, tally, says }: SceneWords = scenario.words ?? {};
  const msPerSecond = msPerSecondOf(scenario);
  return {
    time: (ms) => (ms >= FOREVER ? 'forever' : timeWords(ms, msPerSecond)),
    scale: msPerSecond === 1 ? 1000 : 1,
    token: (fence) => tokenNumber(scenario, fence),
    tokenName: token,
    name: namesOf(scenario),
    hold: termsOf(scenario).hold,
    showsCounter: !(balance ?? tally ?? says),
    showsReadToken: scenario.resource === 'reads-and-writes',
    isLabel: false,
  };
}

const toldTraces = new WeakMap<Trace, Trace>();

/** The run with its messages and violations in those words. Links and moves are made from the run itself. */
export function toldTrace(system: System, trace: Trace): Trace {
  const told = toldTraces.get(trace) ?? retell(system, trace, wordingOf(system.scenario));
  toldTraces.set(trace, told);
  return told;
}
