// Each cause of a bug in words: what happens, the usual repair, and the passage that teaches it.
import type { BugCause, LockReading } from '../question.ts';

/** In `happens`, WHO is the client that makes the mistake, and WHOSE the holder. `lesson` is `slug#anchor`. */
type CauseWords = { readonly happens: string; readonly repair: string; readonly lesson: string };

const acquire = 'redis#acquire';
const release = 'redis#release-and-extend';
const renewal = 'redis#when-the-work-takes-longer-than-the-lease';
const wholeClient = 'redis-client#a-whole-lock-client';
const token = 'redis-client#a-fencing-token-from-redis';
const deadlines = 'redis-client#deadlines-and-getset';
const afterError =
  'After an error you do not know who has the lock, so try again or give up. Go on without it only if doing the work twice is harmless.';
const whenDown = 'scale#what-if-the-lock-service-is-down';

export const causeWords: Record<Exclude<BugCause, 'other'>, CauseWords> = {
  'blind-release': {
    happens: 'WHO deletes WHOSE’s lock',
    repair:
      'Store a new random value with each acquire. Release with a Lua script that deletes the key only if it still has that value.',
    lesson: release,
  },
  'checked-release': {
    happens: 'WHO deletes WHOSE’s lock',
    repair: 'The lock can change hands between `GET` and `DEL`. Compare and delete in one Lua script.',
    lesson: release,
  },
  'early-release': {
    happens: 'WHO releases the lock while it still works',
    repair: 'Await the work before you release. Inside `try`, write `return await`, or `finally` runs too early.',
    lesson: wholeClient,
  },
  'timed-release': {
    happens: 'WHO releases the lock while it still works',
    repair: 'A timer leads to this release, but does not stop the work. Release only after the work has ended.',
    lesson: wholeClient,
  },
  'failed-release': {
    happens: 'the lock is not released',
    repair:
      'Check the release’s key, value and arguments: each client library passes them to a script in its own way. Log a release that fails or deletes nothing.',
    lesson: release,
  },
  'missing-script': {
    happens: 'the lock is not released, since Redis does not have the script',
    repair:
      '`EVALSHA` answers `NOSCRIPT` if Redis has not seen the script or has restarted. Send its text with `EVAL` then.',
    lesson: release,
  },
  'skipped-release': {
    happens: 'the lock is not released if the work throws',
    repair: 'Put the work inside `try`, and the release inside `finally`.',
    lesson: release,
  },
  'same-owner': {
    happens: 'WHO mistakes WHOSE’s lock for its own',
    repair:
      'Both clients have the same owner value. A constant, a time, a process id or a host name can repeat, so call `randomUUID()` for each acquire.',
    lesson: acquire,
  },
  'shared-owner': {
    happens: 'WHO mistakes WHOSE’s lock for its own',
    repair:
      'Two requests in one process share the owner value. Call `randomUUID()` for each acquire, and keep the value with that call, not in the module or a shared object.',
    lesson: acquire,
  },
  'shared-state': {
    happens: 'WHO works without asking Redis while WHOSE has the lock',
    repair:
      'All requests in a process share its variables, so a variable cannot tell which request has the lock. Ask Redis in each call. To allow nested calls, pass the lock to them.',
    lesson: wholeClient,
  },
  'no-expiry': {
    happens: 'the lock never expires',
    repair: 'Give the lock an expiry in the command that takes it: `SET key value NX PX 30000`.',
    lesson: acquire,
  },
  'late-expiry': {
    happens: 'the lock can be left without an expiry',
    repair: 'The expiry is a second command, which may never run. Use one: `SET key value NX PX 30000`.',
    lesson: acquire,
  },
  'refused-expiry': {
    happens: 'WHO is refused, but resets WHOSE’s expiry',
    repair: 'Set the expiry only if you get the lock. One command does both: `SET key value NX PX 30000`.',
    lesson: 'redis-client#what-a-refused-client-must-not-do',
  },
  'stray-expiry': {
    happens: 'after a long pause, WHO’s expiry can reach WHOSE’s lock',
    repair: 'That only makes the lease longer. One command avoids it: `SET key value NX PX 30000`.',
    lesson: acquire,
  },
  'short-expiry': {
    happens: 'WHO’s lease ends while it works',
    repair: 'Make the lease longer than the work, or renew it every third of its length.',
    lesson: renewal,
  },
  'removed-expiry': {
    happens: 'WHO removes the lock’s expiry',
    repair: 'A plain `SET` drops the expiry. Renew with a Lua script that checks the owner and calls `PEXPIRE`.',
    lesson: 'redis-client#extending-the-lock',
  },
  'blind-renewal': {
    happens: 'WHO renews WHOSE’s lock',
    repair: 'Check the owner and call `PEXPIRE` in one Lua script. If it returns 0, you have lost the lock.',
    lesson: 'redis-client#extending-the-lock',
  },
  'late-renewal': {
    happens: 'WHO’s lease ends before it is renewed',
    repair:
      'No renewal was sent in time. Send one every third of the lease, from the grant until the work ends. Timers count milliseconds.',
    lesson: renewal,
  },
  'failed-renewal': {
    happens: 'WHO’s renewal does not extend its lease',
    repair:
      'The renewal reaches Redis in time. Check its key, value, length and unit, and log a renewal that fails or returns 0.',
    lesson: 'redis-client#extending-the-lock',
  },
  'stopped-renewal': {
    happens: 'WHO’s lease ends after one failed renewal',
    repair: 'Keep renewing after an error. Renew every third of the lease, so that the next try is still in time.',
    lesson: renewal,
  },
  'endless-renewal': {
    happens: 'WHO renews the lock after its work has ended',
    repair: 'Stop the renewals in `finally`, before the release, since the release can fail.',
    lesson: wholeClient,
  },
  'late-token': {
    happens: 'a former holder can get the higher token',
    repair: 'Draw the token with `INCR` in the same Lua script that takes the lock.',
    lesson: token,
  },
  'clock-token': {
    happens: 'the token does not rise with each grant',
    repair: 'Take the token from a counter, not from a clock: call `INCR` in the Lua script that takes the lock.',
    lesson: token,
  },
  'forgotten-token': {
    happens: 'the tokens start again',
    repair: 'Never delete the token’s counter or give it an expiry.',
    lesson: token,
  },
  'ignored-reply': {
    happens: 'WHO works although WHOSE has the lock',
    repair: 'Work only if Redis has granted the lock. `SET … NX` answers `OK` or null, and `SETNX` answers 1 or 0.',
    lesson: acquire,
  },
  'abandoned-wait': {
    happens: 'WHO stops waiting and works without the lock',
    repair: 'If the wait ends without a grant, throw or report that the lock is busy. Do not start the work.',
    lesson: acquire,
  },
  'ignored-error': {
    happens: 'WHO treats an error as a grant',
    repair: afterError,
    lesson: whenDown,
  },
  'ignored-timeout': {
    happens: 'WHO treats a timeout as a grant',
    repair:
      'If the timer ends before Redis answers, you do not know who has the lock. Make the timeout throw or count as a refusal.',
    lesson: whenDown,
  },
  'skipped-lock': {
    happens: 'the code goes ahead without the lock when Redis is down',
    repair: afterError,
    lesson: whenDown,
  },
  'unlocked-retry': {
    happens: 'work that throws runs again without the lock',
    repair:
      'Let the work’s error reach the caller, or take the lock again for each try. A `catch` for Redis’s errors must not enclose the work.',
    lesson: wholeClient,
  },
  'endless-call': {
    happens: 'WHO’s call never ends after an error',
    repair: 'Pass this command’s error on to the caller: await its promise, or give `then` a handler that rejects.',
    lesson: wholeClient,
  },
  'dropped-options': {
    happens: 'CLIENT ignores these arguments',
    repair: 'The options are in another client’s form, so they never reach Redis. Write `SET key value NX PX 30000`.',
    lesson: acquire,
  },
  'refused-options': {
    happens: 'CLIENT does not take options as an object',
    repair: 'The options are in another client’s form. Write `SET key value NX PX 30000`.',
    lesson: acquire,
  },
  'no-lock': {
    happens: 'the code works without taking a lock',
    repair: 'Take the lock before the work, with `SET key value NX PX 30000`.',
    lesson: acquire,
  },
  'look-then-set': {
    happens: 'WHO overwrites WHOSE’s lock',
    repair:
      'Redis gets this command without `NX`, and a read before it cannot keep the key free. Send `SET key value NX PX 30000`, and let its reply decide.',
    lesson: acquire,
  },
  'not-awaited': {
    happens: 'WHO works before Redis has answered',
    repair: 'Await the command that takes the lock, and check its reply. A promise always counts as true.',
    lesson: acquire,
  },
  takeover: {
    happens: 'WHO takes WHOSE’s lock away',
    repair: 'Do not clear an old lock yourself. Take it with `SET key value NX PX 30000`, and let Redis expire it.',
    lesson: deadlines,
  },
  clocks: {
    happens: 'a clock jump ends WHOSE’s lease at the wrong time',
    repair:
      'Do not compare one host’s clock with another’s. Let Redis expire the key with `PX`, and time your own waits with `performance.now()`. If Redis’s own clock jumps, only a fencing token protects the data.',
    lesson: deadlines,
  },
  'wrong-unit': {
    happens: 'the lease is in the wrong unit',
    repair: '`EX`, `EXPIRE` and `SETEX` count seconds. `PX`, `PEXPIRE` and `PSETEX` count milliseconds.',
    lesson: acquire,
  },
};

const positional = "set(key, value, 'PX', 30000, 'NX')";
const setCalls: { readonly [client: string]: string } = {
  ioredis: positional,
  'node-redis 3': positional,
  'node-redis': 'set(key, value, { NX: true, PX: 30000 })',
  Upstash: 'set(key, value, { nx: true, px: 30000 })',
};

/** With the name of the program's own client, and SET in its form. Null if no cause is proved. */
export function wordsFor(cause: BugCause, reading?: LockReading): CauseWords | null {
  if (cause === 'other') return null;
  const { happens, repair, lesson } = causeWords[cause];
  const client = reading?.client ?? 'the client';
  return {
    happens: happens.replace('CLIENT', client),
    repair: repair.replace('SET key value NX PX 30000', (command) => setCalls[client] ?? command),
    lesson,
  };
}

export const limitWords = {
  note: 'This is no bug: a holder that is held up can outlast any lease, and then only a fencing token protects the data. If the work can take longer than the lease, renew it.',
  lesson: 'fencing#a-paused-holder-wakes-up',
};
