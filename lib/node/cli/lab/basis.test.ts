// Tests that a verdict at the terminal says what it rests on, and that the flags which it suggests do what it says.
import { describe, expect, test, vi } from 'vitest';
import { experiment, USUAL, type Verdict } from '#lib/lock/index.ts';
import { basisOf } from './basis.ts';
import { lab } from './index.ts';

vi.setConfig({ testTimeout: 60_000 });

type Report = { readonly kind: Verdict['kind']; readonly basis: readonly string[] };

async function check(flags: string): Promise<Report> {
  const lines: string[] = [];
  await lab(['check', ...flags.split(' '), '--json'], (line) => lines.push(line));
  return JSON.parse(lines.join('\n'));
}

const FIXED = '--network 1-1';

describe('“holds” names a fault without room, and a harder case that breaks', () => {
  test.each([
    ...['zookeeper', 'etcd', 'consul', 'redis'].map(
      (lock) => [`--lock ${lock} --fault partition:1`, /cut off .* Try --hold 50/] as const,
    ),
    ['--lock redis --fault pause:1=10', /paused .* Make it 60 ms/],
    ['--lock redis --fault clockRate:1', /clockRate .* Try --hold 50/],
  ] as const)('%s', async (flags, words) => {
    const { kind, basis } = await check(`${flags} ${FIXED} --property one-believer`);
    expect(kind).toBe('holds');
    expect(basis.find((line) => line.includes('had no room to strike'))).toMatch(words);
    const harder = basis.find((line) => line.startsWith('A harder case breaks it'))?.split(' -- check ')[1];
    if (!flags.includes('clockRate')) expect((await check(harder ?? '')).kind).toBe('violated');
  });

  test('but not a fault that struck and was survived', async () => {
    const { kind, basis } = await check(`--lock redis --fault pause:1 --fence reads-and-writes ${FIXED}`);
    expect(kind).toBe('holds');
    expect(basis).toEqual([
      'Searched: 2 clients, a lease of 30 ms, 5 ms of work; pause:1 of 60 ms at A or B (not at redis or store).',
    ]);
  });
});

describe('a verdict names what the model leaves out, and its flags ask that question', () => {
  test.each([
    ['--lock zookeeper --fault loss:1 --property nobody-stuck', 'a session ends with its lock'],
    ['--lock consul --fault loss:1 --property nobody-stuck', 'a session ends with its lock'],
    [
      '--lock zookeeper --fault loss:1 --hold 50 --renew third --property one-believer',
      'reconnect to their old session',
    ],
    ['--lock sql --property one-believer', 'its own connection'],
    ['--lock etcd --property one-believer', 'its own session'],
    ['--lock semaphore --hold 50 --renew third --fault pause:1', '2 clients cannot exceed 2 permits'],
    ['--lock redis-replica --option waitFor=1 --fault failover:1 --property one-believer', 'one more replica'],
  ])('%s', async (flags, words) => {
    const { kind, basis } = await check(`${flags} ${FIXED}`);
    expect(kind).toBe('holds');
    const more = /Try (.*)\.$/.exec(basis.find((line) => line.includes(words)) ?? '')?.[1];
    expect((await check(`${flags} ${FIXED} ${more}`)).kind).toBe('violated');
  });

  test('also beside “violated”', async () => {
    const { kind, basis } = await check('--lock idempotency-key --task book --property no-double-effect');
    expect([kind, basis[0]]).toEqual(['violated', expect.stringContaining('different purchases')]);
  });
});

test('“unknown” at the memory limit names a smaller question, and no higher state limit', () => {
  const choices = { ...USUAL, clients: 3, faults: [{ kind: 'pause', atMost: 2 }] } as const;
  const made = experiment(choices, 'one-believer');
  if (made.kind === 'refused') throw new Error(made.why);
  const stopped = {
    kind: 'unknown',
    stoppedBy: 'memory',
    timing: 'every-ms',
    states: 1_278_401,
    depth: 9,
    queued: 1,
    faults: 2,
  } as const;
  expect(basisOf({ scenario: made.scenario, property: 'one-believer', choices }, stopped)).toEqual([
    'No run with up to one fault breaks it.',
    'A higher --max-states does not help, because the memory for states is limited.',
    'The search may finish with a fixed network (--network 1-1), fewer clients (--clients 2), fewer faults or --timing corners.',
  ]);
});
