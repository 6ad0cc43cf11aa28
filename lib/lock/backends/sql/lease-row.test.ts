// A lease in a row: it outlives its holder's connection, and it ends by a wall clock.
import { expect, test } from 'vitest';
import { outcomesIn, refusalOf, sentBy, storyOf, verdictOf } from '../../questions.fixture.ts';

const row = '--lock sql --option rowLock=lease-row';
const byClients = '--option expiryClock=client';

test.each([
  ['', 'holds'],
  ['--fault crash:1 --property nobody-stuck', 'holds'],
  ['--fault crash:1 --property nobody-stuck --within 20', 'violated'],
  ['--ttl forever --fault crash:1 --property nobody-stuck', 'violated'],
  ['--ttl forever --fault pause:1', 'holds'],
  ['--ttl forever --fault break:1', 'violated'],
  ['--ttl forever --fault loss:1 --property nobody-stuck', 'holds'],
  ['--ttl forever --fault loss:1 --property nobody-stuck --option onTimeout=ask-again', 'violated'],
  ['--fault disconnect:1', 'holds'],
  ['--fault crash:1@postgres --fault restart:1 --timing corners', 'holds'],
  ['--fault crash:1@postgres --fault restart:1 --timing corners --option durable=false', 'violated'],
  ['--fault pause:1 --property no-lost-update', 'violated'],
  ['--fault pause:1 --property no-lost-update --fence reads-and-writes', 'holds'],
  ['--fault pause:1 --property only-owner-releases', 'holds'],
  ['--fault pause:1 --property only-owner-releases --release blind --network 1-2', 'violated'],
  ['--fault pause:1 --property one-holder', 'holds'],
  ['--hold 50', 'violated'],
  ['--hold 50 --renew third', 'holds'],
  ['--fault clockJump:1', 'violated'],
  ['--fault clockJump:1@A,B', 'holds'],
  [byClients, 'holds'],
  [`${byClients} --hold 50 --renew third`, 'holds'],
  [`${byClients} --fault clockJump:1`, 'violated'],
  [`${byClients} --fault clockJump:1@A=-60`, 'violated'],
  [`${byClients} --fault clockJump:1@postgres`, 'holds'],
  ['--task charge --stagger 15 --patience 0 --property no-double-effect', 'violated'],
  ['--task charge --stagger 15 --patience 0 --property no-double-effect --min-hold 20', 'holds'],
])('%s: %s', (flags, verdict) => {
  expect(verdictOf(`${row} ${flags}`).split(':')[0]).toBe(verdict);
});

test('a holder takes, renews and clears the row with one statement each', () => {
  const story = storyOf(`${row} --clients 1 --hold 10 --renew third`);
  expect(sentBy('A', story)).toEqual([
    'UPDATE lock SET owner = A1, expires = now() + 30 WHERE expires <= now()',
    'UPDATE lock SET expires = now() + 30 WHERE owner = A1',
    'UPDATE lock SET owner = NULL WHERE owner = A1',
  ]);
  expect(outcomesIn(story)).toEqual({ A: 'done' });
});

test.each([
  [`${row} --option session=shared`, 'does not belong to a connection'],
  [`${row} --option whenLocked=nowait`, 'never makes a statement wait'],
  [`${row} --option token=counter`, 'counts its own tokens'],
  ['--lock sql --release blind', 'needs rowLock=lease-row'],
  [`--lock sql ${byClients}`, 'needs rowLock=lease-row'],
  ['--lock sql --option pool=true', 'only rowLock=advisory-session'],
])('an option of another kind of lock is refused: %s', (flags, why) => {
  expect(refusalOf(flags)).toContain(why);
});
