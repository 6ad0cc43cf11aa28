import { describe, expect, test } from 'vitest';
import { check, experiment, LIMITS, type Scenario, USUAL, type Verdict } from '#lib/lock/index.ts';
import { maxStates, suggestSearches } from './suggestions.ts';

function asked(choices: Partial<typeof USUAL>): Scenario {
  const made = experiment({ ...USUAL, ...choices }, 'no-lost-update');
  if (made.kind === 'refused') throw new Error(made.why);
  return made.scenario;
}
const pauses = { faults: [{ kind: 'pause' as const, atMost: 2 }], fence: 'writes' as const };

describe('suggestions after a search that did not finish', () => {
  test('there are none after one that did', () => {
    const scenario = asked({ timing: 'corners', network: [1, 1] });
    expect(suggestSearches(scenario, check(scenario, 'no-lost-update'))).toBeNull();
  });

  test('after the state limit: coarser moves and more states, each as a different search', () => {
    const scenario = asked({ ...pauses, maxStates: 3000 });
    const verdict = check(scenario, 'no-lost-update');
    expect(verdict).toMatchObject({ kind: 'unknown', stoppedBy: 'states' });
    const instead = suggestSearches(scenario, verdict);
    expect(instead?.searches.map(({ within }) => within)).toEqual([
      { timing: 'corners' },
      { timing: 'every-ms', states: 10 * verdict.states },
    ]);
    expect(instead?.smaller).toBe('The search may finish with a fixed network or fewer faults.');
  });

  test('a search with coarser moves finishes where one with every millisecond did not', () => {
    const scenario = asked({
      faults: [{ kind: 'pause', atMost: 1 }],
      fence: 'reads-and-writes',
      maxStates: 600,
      network: [1, 1],
    });
    const verdict = check(scenario, 'no-lost-update');
    expect(verdict.kind).toBe('unknown');
    const [coarser] = suggestSearches(scenario, verdict)?.searches ?? [];
    const again = {
      ...scenario,
      bounds: { states: 600, depth: 3000, timing: 'every-ms' as const, ...coarser?.within },
    };
    expect(check(again, 'no-lost-update').kind).toBe('holds');
  });

  const stopped: Verdict = {
    kind: 'unknown',
    stoppedBy: 'memory',
    timing: 'corners',
    states: 900_000,
    depth: 40,
    queued: 10,
    faults: 2,
  };

  test('after the limit on memory there is no suggestion of more states', () => {
    const scenario = asked({ ...pauses, timing: 'corners', clients: 3, renew: 'third' });
    expect(suggestSearches(scenario, stopped)).toEqual({
      searches: [],
      smaller: 'The search may finish with a fixed network, fewer clients or fewer faults.',
    });
  });

  test('no suggestion exceeds the limit of the browser', () => {
    expect(maxStates).toBe(LIMITS.states);
    const scenario = asked({ timing: 'corners', maxStates: 2_000_000 });
    expect(suggestSearches(scenario, { ...stopped, stoppedBy: 'states', states: 2_000_000 })?.searches).toEqual([]);
  });
});
