import { describe, expect, test } from 'vitest';
import { choicesFromQuery, choicesToQuery } from '#lib/demo/choices-url.ts';
import { changeSetting, type DemoSetting, knobsOfSetting } from '#lib/demo/knobs-setting.ts';
import { stops } from '#lib/demo/knobs-words.ts';
import { type Choices, experiment, type FaultKind, faultKinds, LIMITS, USUAL } from '#lib/lock/index.ts';
import { lengths, lengthsOf, withLength } from './knobs-lengths.tsx';

const withFault = (kind: FaultKind): Choices => ({ ...USUAL, faults: [{ kind, atMost: 1 }] });

describe('the length can be chosen for', () => {
  test.each(faultKinds)('%s exactly where the engine takes one', (kind) => {
    const made = experiment({ ...USUAL, faults: [{ kind, atMost: 1, lasts: 45 }] }, 'no-lost-update');
    const refused = made.kind === 'refused' && /has no length|has a rate/.test(made.why);
    expect(lengths[kind] === undefined).toBe(refused);
  });
});

test('a fault that is not allowed has no length to choose', () => {
  expect(
    lengthsOf({
      ...USUAL,
      faults: [
        { kind: 'crash', atMost: 1 },
        { kind: 'pause', atMost: 0 },
      ],
    }),
  ).toEqual([]);
  expect(lengthsOf(withFault('delay'))).toEqual(['delay']);
});

test('each offered length makes an experiment, is in the address, and leaves it when the usual length is chosen', () => {
  const choices = withFault('pause');
  for (const length of stops(1, 1, LIMITS.lengthMs)) {
    const longer = withLength(choices, 'pause', length);
    expect(experiment(longer, 'no-lost-update').kind).toBe('scenario');
    const query = choicesToQuery(longer, 'no-lost-update');
    expect(query).toContain(`faults=pause:1=${length}`);
    expect(choicesFromQuery(Object.fromEntries(new URLSearchParams(query)))).toMatchObject({ choices: longer });
  }
  expect(withLength(withLength(choices, 'pause', 45), 'pause', null)).toEqual(choices);
  expect(withLength(choices, 'delay', 45)).toEqual(choices);
});

test('a chosen length stays when another knob is turned', () => {
  const setting: DemoSetting = {
    kind: 'experiment',
    choices: withLength(withFault('pause'), 'pause', 45),
    property: 'no-lost-update',
  };
  const turned = changeSetting(setting, {
    ...knobsOfSetting(setting),
    ttl: 40,
    faults: [{ kind: 'pause', atMost: 2, lasts: 45 }],
  });
  if (turned.kind === 'refused' || turned.setting.kind !== 'experiment') throw new Error('it can be turned');
  expect(turned.setting.choices.faults).toEqual([{ kind: 'pause', atMost: 2, lasts: 45 }]);
});
