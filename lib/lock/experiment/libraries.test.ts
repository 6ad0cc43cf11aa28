// Where the settings are silent, an experiment behaves like the lock's real library and server.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { backends } from '../backends/registry.ts';
import { outcomesIn, refusalOf, scenarioFor, sentBy, storyOf, verdictOf } from '../questions.fixture.ts';
import { USUAL } from './choices.ts';
import { libraryPeriodOf, renewsEvery } from './heartbeats.ts';

const PERIODS = {
  zookeeper: 20_000,
  etcd: 20_000,
  chubby: 20_000,
  consul: 30_000,
  dynamodb: 15_000,
  'kubernetes-lease': 8000,
  hazelcast: 5000,
};
const kindOf = (flags: string) => verdictOf(`${flags} --timing corners`).split(':')[0];

describe('heartbeats', () => {
  test('are sent by the libraries that send them unasked, at their own pace', () => {
    const periods = Object.keys(backends).map((lock) => [
      lock,
      renewsEvery({ ...USUAL, lock, ttl: 60_000, hold: 60_000 }),
    ]);
    expect(Object.fromEntries(periods.filter(([, period]) => period !== null))).toEqual(PERIODS);
  });

  test.each(Object.keys(PERIODS))('keep the lock of %s through long work, unless they are turned off', (lock) => {
    const flags = `--lock ${lock} --hold 100 --on-lost ignore`;
    expect([kindOf(flags), kindOf(`${flags} --renew none`)]).toEqual(['holds', 'violated']);
  });

  test.each([
    '--hold 6',
    '--network 1-3',
    '--rounds 2',
    '--patience 5',
    '--within 20',
    '--fault pause:1=25',
    '--fault pause:1@store',
    '--fault delay:1',
    '--fault clockRate:1',
    '--option sweep=40',
  ])('are not left out with %s', (flags) => {
    const [acquire] = scenarioFor(`--lock etcd ${flags}`).clients.A?.lines ?? [];
    expect(acquire?.run).toMatchObject({ op: 'acquire', renew: 10 });
  });

  test.each(Object.keys(PERIODS))('change no verdict of %s where they are left out', (lock) => {
    expect(renewsEvery({ ...USUAL, lock, faults: [{ kind: 'pause', atMost: 1 }] })).toBeNull();
    const period = libraryPeriodOf({ ...USUAL, lock, network: [1, 1] });
    for (const question of ['pause:1 --property no-lost-update', 'crash:1 --property nobody-stuck']) {
      const flags = `--lock ${lock} --fault ${question}`;
      expect(kindOf(flags), flags).toBe(kindOf(`${flags} --renew ${period}`));
    }
  });
});

test.each([
  ['--lock consul --fault crash:1 --property nobody-stuck --within 60', 'violated'],
  ['--lock consul --ttl 50 --fault crash:1 --property nobody-stuck --within 110', 'violated'],
  ['--lock consul --fault crash:1 --property nobody-stuck --within 100', 'holds'],
  ['--lock consul --hold 50 --renew third --fault partition:1@A', 'holds'],
  ['--lock consul --hold 100 --renew third --fault partition:1@A', 'violated'],
  ['--lock consul --fault pause:1=60', 'holds'],
  ['--lock consul --fault pause:1', 'violated'],
  ['--lock kubernetes-lease --renew 12 --option renewDeadline=25 --hold 60 --fault partition:1@A', 'violated'],
  ['--lock kubernetes-lease --renew 6 --option renewDeadline=29 --hold 60 --fault partition:1@A', 'violated'],
  ['--lock kubernetes-lease --renew 12 --option renewDeadline=16 --hold 60 --fault partition:1@A', 'holds'],
  ['--lock dynamodb --renew third --hold 80 --fault loss:1@A', 'violated'],
  ['--lock dynamodb --renew third --hold 80 --margin 2 --fault loss:1@A', 'holds'],
  ['--lock dynamodb --patience 0 --fault crash:1 --property nobody-stuck', 'violated'],
  ['--lock kubernetes-lease --patience 10 --fault crash:1 --property nobody-stuck', 'violated'],
  ['--lock dynamodb --patience 60 --fault crash:1 --property nobody-stuck', 'holds'],
  ['--lock dynamodb --patience 0 --property nobody-stuck', 'holds'],
])('%s: %s', (flags, kind) => {
  expect(kindOf(flags)).toBe(kind);
});

describe('a client-go leader', () => {
  const leader = '--lock kubernetes-lease --clients 1';

  test('leads for one retry period and the whole deadline after its last success', () => {
    const flags = `${leader} --renew 12 --option renewDeadline=25 --hold 60 --fault partition:1`;
    const { beliefs, endings } = storyOf(flags, [[5, 'cut off A for 60 ms']]);
    expect(beliefs).toMatchObject([{ from: 4 }]);
    expect(endings).toMatchObject([{ outcome: 'lost', at: 4 + 12 + 25 }]);
  });

  test('creates a deleted Lease again in the same try, and goes on', () => {
    const story = storyOf(`${leader} --renew 4 --hold 60 --fault break:1`, [[5, 'break the lock by hand']]);
    expect(sentBy('A', story).slice(2, 5)).toEqual([
      'update lease/lock holder A1 if rv 1',
      'get lease/lock',
      'create lease/lock holder A1',
    ]);
    expect(outcomesIn(story)).toEqual({ A: 'done' });
  });

  test('has a deadline that grows with the lease', () => {
    const flags = `${leader} --ttl 15000 --renew 2000 --hold 20000`;
    expect(scenarioFor(flags).options).toMatchObject({ renewDeadline: 10_000 });
    expect(outcomesIn(storyOf(flags))).toEqual({ A: 'done' });
  });

  test.each([
    ['--option renewDeadline=30', /below the ttl of 30 ms/],
    ['--option renewDeadline=forever', /below the ttl/],
    ['--option renewDeadline=0', /above 1.2 retry periods/],
    ['--renew 10 --option renewDeadline=12', /above 1.2 retry periods/],
    ['--renew 17', /it is 20 ms and renew is 17 ms/],
  ])('is refused with %s', (flags, why) => {
    expect(refusalOf(`${leader} ${flags}`)).toMatch(why);
  });
});

test('a slow answer does not make DynamoDB’s heartbeats overtake each other', () => {
  expect(outcomesIn(storyOf('--lock dynamodb --clients 1 --renew 3 --network 2-2 --hold 60'))).toEqual({ A: 'done' });
});

describe('a Hazelcast session', () => {
  const alone = '--lock hazelcast --clients 1 --hold 40 --recheck no';

  test('counts a call to lock as a heartbeat', () => {
    expect(storyOf(`${alone} --renew none`).leases).toMatchObject([{ from: 3, until: 33 }]);
  });

  test('is not shortened by a heartbeat after its clock has been set back', () => {
    const flags = `${alone} --renew 20 --fault clockJump:1=-25`;
    const { leases } = storyOf(flags, [[5, 'set the clock of hazelcast back 25 ms']]);
    expect(leases).toMatchObject([{ ended: 'released' }]);
  });
});
