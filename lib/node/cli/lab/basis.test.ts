// Tests that a verdict at the terminal says what it rests on, and that the flags which it suggests do what it says.
// @module-tag slow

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

const fixed = '--network 1-1';

describe('“holds” names a fault without room, and a similar case that breaks', () => {
  test.each([
    ...['etcd', 'redis', 'zookeeper'].map(
      (lock) => [`--lock ${lock} --fault partition:1`, /cut off .* Try --hold 50/] as const,
    ),
    ['--lock consul --fault partition:1', /cut off .* Try --hold 100/],
    ['--lock consul --fault pause:1=5', /paused .* Make it 90 ms/],
    ['--lock redis --fault pause:1=10', /paused .* Make it 60 ms/],
    ['--lock redis --fault clockRate:1', /clockRate .* Try --hold 24 --option retry=1-1/],
  ] as const)('%s', async (flags, words) => {
    const { kind, basis } = await check(`${flags} ${fixed} --property one-believer`);
    expect(kind).toBe('holds');
    expect(basis.find((line) => line.includes('had no room to strike'))).toMatch(words);
    const similar = basis.find((line) => line.startsWith('A similar case breaks it'))?.split(' -- check ')[1];
    expect((await check(similar ?? '')).kind).toBe('violated');
  });

  test('but not a fault that struck and was survived', async () => {
    const { kind, basis } = await check(`--lock redis --fault pause:1 --fence reads-and-writes ${fixed}`);
    expect(kind).toBe('holds');
    expect(basis).toEqual([
      'Searched: 2 clients that run “add one”, a lease of 30 ms, 5 ms of work; pause:1 of 60 ms at A or B (not at redis or store).',
    ]);
  });
});

describe('“holds” names a similar case that breaks, if one setting decides', () => {
  test.each([
    ['--lock redis --hold 50', '--recheck no'],
    ['--lock redis --hold 25 --fault clockRate:1@redis=1.5 --property one-believer', 'retry=1-1'],
    ['--lock zookeeper --renew third --patience 20 --fault loss:1 --property nobody-stuck', '--patience 5'],
    ['--lock zookeeper --renew third --patience 5 --fault partition:1 --property nobody-stuck', 'partition:1=10'],
    ['--lock redis --ttl forever --fault loss:1 --property nobody-stuck', '--patience 5'],
    ['--lock visibility-timeout --fault loss:1', 'onTimeout=give-up'],
    ['--lock redis --two-locks opposite-order --property nobody-stuck', '--renew third'],
  ])('%s', async (flags, setting) => {
    const { kind, basis } = await check(`${flags} ${fixed}`);
    expect(kind).toBe('holds');
    expect(basis.find((line) => line.startsWith('A similar case'))).toContain(setting);
    expect(basis.join()).not.toContain('had no room');
  });
});

test.each([
  '--lock redis --fault pause:1 --release blind --property only-owner-releases',
  '--lock visibility-timeout --hold 50',
  '--lock idempotency-key --option key=per-try --fault loss:1',
])('the obvious command finds the known bug: %s', async (flags) => {
  expect((await check(flags)).kind).toBe('violated');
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
    ['--lock sql --fault pause:1 --property one-believer', 'A lock table stores a lease in a row'],
    ['--lock sql --option rowLock=advisory-session --fault crash:1 --property nobody-stuck', 'host that loses power'],
    ['--lock sql --option rowLock=advisory-session --property nobody-stuck', 'returns it to a pool'],
    ['--lock redis --ttl forever --fault loss:1 --property nobody-stuck', '(ask-whose), as they should'],
    ['--lock sql --ttl forever --fault loss:1 --property nobody-stuck', '(ask-whose), as they should'],
    ['--lock etcd --property one-believer', 'its own session'],
    ['--lock semaphore --hold 50 --renew third --fault pause:1', '2 clients cannot exceed 2 permits'],
    ['--lock redis-replica --option waitFor=1 --fault failover:1 --property one-believer', 'one more replica'],
  ])('%s', async (flags, words) => {
    const { kind, basis } = await check(`${flags} ${fixed}`);
    expect(kind).toBe('holds');
    const more = /Try (.*)\.$/.exec(basis.find((line) => line.includes(words)) ?? '')?.[1];
    expect((await check(`${flags} ${fixed} ${more}`)).kind).toBe('violated');
  });

  test('a short outage that breaks a lock names the timeout with which TCP hides it', async () => {
    const flags = `--lock dynamodb --hold 80 --fault partition:1=5 --property one-believer ${fixed} --timing corners`;
    const { kind, basis } = await check(flags);
    expect([kind, basis.join()]).toEqual(['violated', expect.stringContaining('again. Try --option timeout=9.')]);
    expect((await check(`${flags} --option timeout=9`)).kind).toBe('holds');
  });

  test('also beside “violated”', async () => {
    const { kind, basis } = await check('--lock idempotency-key --task book --property no-double-effect');
    expect([kind, basis[0]]).toEqual(['violated', expect.stringContaining('different purchases')]);
  });
});

describe('--lock sql says which kind of lock its flags select', () => {
  test.each([
    ['--ttl forever --fault crash:1 --property nobody-stuck', '--ttl selects'],
    ['--fault clockJump:1 --property one-believer', '--fault clockJump selects'],
    ['--fault clockJump:1@B --property one-believer', 'expiryClock=client'],
    ['--fault clockRate:1@B=3 --hold 20 --property one-believer', 'expiryClock=client'],
  ])('%s', async (flags, words) => {
    const row = await check(`--lock sql ${flags} ${fixed}`);
    expect([row.kind, row.basis.join()]).toEqual(['violated', expect.stringContaining(words)]);
    const other = await check(`--lock sql ${flags} ${fixed} --option rowLock=for-update`);
    expect([other.kind, other.basis.join()]).toEqual(['holds', expect.stringMatching(/no lease here.*lease-row/)]);
  });
});

describe('a note on a clock', () => {
  test('says so too if a fast client only gives up early', async () => {
    const { basis } = await check(`--lock redis --fault clockRate:1@B=2 --hold 20 --property one-believer ${fixed}`);
    expect(basis.join()).toContain('A client’s clock cannot end this lease');
  });

  test.each(['redis', 'redis-replica', 'semaphore', 'hazelcast'])(
    'says that a client’s cannot end a lease of %s',
    async (lock) => {
      const { basis } = await check(`--lock ${lock} --fault clockJump:1@B --property one-believer ${fixed}`);
      expect(basis.join()).toContain('A client’s clock cannot end this lease');
      expect(basis.join()).not.toContain('no room');
    },
  );

  test.each(['--lock redis --fault clockRate:1', '--lock redis --fault clockRate:1@B'])(
    'suggests settings that break only with the fault: %s',
    async (flags) => {
      const asked = `${flags} ${fixed} --timing corners --property one-believer`;
      const more = /Try (.*)\.$/.exec((await check(asked)).basis.find((line) => line.includes('Try')) ?? '')?.[1];
      expect(await check(`${asked} ${more}`)).toMatchObject({ kind: 'violated', faultsUsed: 1 });
    },
  );
});

describe('a large search for a client that finishes', () => {
  const flags = '--lock etcd --renew third --hold 50 --fault crash:1@etcd --property somebody-finishes';

  test('finds one on a fixed network', async () => {
    expect((await check(flags)).kind).toBe('holds');
  });

  test('says nothing about runs with fewer faults if it stops at a limit', async () => {
    const { kind, basis } = await check(`${flags} ${fixed} --max-states 1200`);
    expect([kind, basis.join()]).toEqual(['unknown', expect.not.stringContaining('breaks it')]);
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
