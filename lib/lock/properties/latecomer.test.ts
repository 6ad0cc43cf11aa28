// The next client to come finds a lock that is blocked forever, even if all clients of the run have given up in time.
import { describe, expect, test } from 'vitest';
import { quiet } from '../examples.fixture.ts';
import { compile, start } from '../experiment/system.ts';
import { USUAL_OPTIONS } from '../model/options.ts';
import { at, FOREVER } from '../model/time.ts';
import { verdictOf } from '../questions.fixture.ts';
import type { BackendOptions, LockEvent, Ms, NodeId } from '../types/index.ts';
import { withLatecomer } from './latecomer.ts';
import { nobodyStuck } from './nobody-stuck.ts';

const WITHIN: Ms = 40;
const world = start(compile(quiet));

/** Is the next client stuck long after these events? */
function isStuck(events: readonly LockEvent[], options: Partial<BackendOptions> = {}): boolean {
  const property = withLatecomer(nobodyStuck(WITHIN), { ...USUAL_OPTIONS, network: [1, 1], ...options });
  const state = events.reduce((before, event) => property.observe(before, event, at(0)), property.start);
  return !property.holds(state, { ...world, now: at(WITHIN + 1) }, false);
}

type Grant = { readonly server?: NodeId; readonly of?: number; readonly until?: Ms };

const asks = (who: NodeId): LockEvent => ({ kind: 'asked', who, op: 'acquire' });
const crashes = (who: NodeId): LockEvent => ({ kind: 'crashed', who });
const grants = (who: NodeId, { server = 'redis', of = 1, until = FOREVER }: Grant = {}): LockEvent => {
  return { kind: 'granted', server, key: 'lock', who, fence: 0, of, until: at(until) };
};
const GETS: LockEvent = { kind: 'answered', who: 'A', op: 'acquire', result: { ok: true, fence: 0, validUntil: null } };
const GIVES_UP: LockEvent = { ...GETS, result: { ok: false, why: 'timeout', definite: false } };
const FREES: LockEvent = {
  kind: 'freed',
  server: 'redis',
  key: 'lock',
  whose: 'A',
  fence: 0,
  by: null,
  rightful: true,
};

describe('the next client', () => {
  const leased = [asks('A'), grants('A', { until: 30 }), GIVES_UP];
  const majority = ['redis1', 'redis2'].map((server) => grants('A', { server, of: 2 }));

  test.each<[string, readonly LockEvent[], Partial<BackendOptions>?]>([
    ['a holder that has crashed', [asks('A'), grants('A'), GETS, crashes('A')]],
    ['a grant that comes after its client gave up', [asks('A'), GIVES_UP, grants('A')]],
    ['a lease in a session that lives on', leased, { session: 'per-client' }],
    ['a majority of servers', majority],
    ['the last of all permits', [grants('A'), grants('B')], { holders: 2 }],
  ])('is blocked by %s', (_what, events, options) => {
    expect(isStuck(events, options)).toBe(true);
  });

  test.each<[string, readonly LockEvent[], Partial<BackendOptions>?]>([
    ['a holder that still works', [asks('A'), grants('A'), GETS]],
    ['a lease that ends by itself', leased],
    ['a lock that is freed in time', [asks('A'), grants('A'), GIVES_UP, FREES]],
    ['the records of a server that has crashed', [grants('A'), crashes('redis')]],
    ['a minority of servers', majority.slice(1)],
    ['one of two permits', [grants('A')], { holders: 2 }],
  ])('is not blocked by %s', (_what, events, options) => {
    expect(isStuck(events, options)).toBe(false);
  });
});

test('an experiment finds the lock of a crashed holder although no client waits', () => {
  const flags = '--lock redis --patience 0 --fault crash:1@A --property nobody-stuck';
  expect(verdictOf(`${flags} --ttl forever`)).toBe(
    'violated: The next client will wait for the lock forever, although no client is using it. The server still keeps it for A, which has crashed.',
  );
  expect(verdictOf(flags)).toBe('holds');
});

test.each([
  ['a replica that has missed the release', '--lock redis-replica --fault failover:1'],
  [
    'a disk, if the release was lost in the crash',
    '--lock redis --option durable=true --option onTimeout=give-up --fault crash:1@redis --fault restart:1',
  ],
])('an experiment finds a lock without expiry on %s', (_where, flags) => {
  expect(verdictOf(`${flags} --ttl forever --clients 1 --patience 0 --property nobody-stuck`)).toMatch(
    /^violated: .* keeps it for A, which no longer wants it/,
  );
});
