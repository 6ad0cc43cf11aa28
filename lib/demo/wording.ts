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
