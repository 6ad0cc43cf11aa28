// Tests what the comparison with a real server cannot: ticks, events, the size of the state, and Redis 8.4's commands.
import { describe, expect, test } from 'vitest';
import { simulatedRedis } from '#lib/code/lua/redis.fixture.ts';
import { FOREVER, shift } from '../../model/time.ts';
import { takeApart } from '../../search/sameness.ts';
import { NeedsClock } from './replies.ts';

const EPOCH = 1_700_000_000_000;

/** A tick is a second. */
function serverOf(epoch: number | null = null) {
  const redis = simulatedRedis({ msPerTick: 1000, epoch });
  const say = (line: string, from = 'A') => redis.send(from, [line.split(' ')]);
  const exec = (lines: readonly string[], from = 'A') =>
    redis.send(
      from,
      lines.map((line) => line.split(' ')),
      true,
    );
  /** The events of a command, in short. */
  const events = (line: string, from = 'A') => {
    say(line, from);
    return redis.events.map((event) => {
      if (event.kind === 'granted')
        return `${event.who} until ${event.until.$at >= FOREVER ? 'forever' : event.until.$at}`;
      return event.kind === 'freed'
        ? `${event.whose} freed by ${event.by}${event.rightful ? '' : ', wrongly'}`
        : event.kind;
    });
  };
  return { redis, say, exec, events };
}

describe('time', () => {
  test('an expiry is rounded up to whole ticks, and PTTL and TTL multiply back', () => {
    const { redis, say } = serverOf();
    say('SET k v PX 2001');
    expect([say('PTTL k'), say('TTL k')]).toEqual([3000, 3]);
    redis.now = 2;
    expect(say('PTTL k')).toBe(1000);
    redis.now = 3;
    expect(say('GET k')).toBe(null);
  });

  test('an expiry that is too long to search never comes, but is still an expiry', () => {
    const { redis, say, events } = serverOf();
    expect(events(`SET lock v PX ${EPOCH}`)).toEqual(['A until forever']);
    expect(() => takeApart('observed', redis.state as never, 0, true)).not.toThrow();
    expect([say('PTTL lock'), say('PERSIST lock'), say('PTTL lock')]).toEqual([EPOCH, 1, -1]);
  });

  test('the date counts from the start, also if all instants are shifted and after a restart', () => {
    const { redis, say, events } = serverOf(EPOCH + 250);
    redis.state = shift(redis.state, -5);
    expect(say('TIME')).toEqual(['1700000005', '250000']);
    expect(events(`SET lock v PXAT ${EPOCH + 8000}`)).toEqual(['A until 3']);
    expect(events(`PEXPIREAT lock ${EPOCH + 5250}`, 'B')).toEqual(['A freed by B, wrongly']);
    Object.assign(redis, { state: null, now: 9 });
    redis.give({ kind: 'start', disk: redis.disk, again: true });
    expect(say('TIME')).toEqual(['1700000009', '250000']);
  });

  test.each(['TIME', 'SET k v PXAT 5', 'SET k v EXAT 5', 'EXPIREAT k 5', 'PEXPIREAT k 5'])(
    '%s needs an epoch',
    (line) => {
      expect(() => serverOf().say(line)).toThrow(NeedsClock);
    },
  );
});

describe('the lock', () => {
  test('belongs to its creator, even if another client changes its expiry or its value', () => {
    const { events } = serverOf();
    expect(events('SETNX lock a')).toEqual(['A until forever']);
    expect(events('SET lock b', 'B')).toEqual([]);
    expect(events('EXPIRE lock 30', 'B')).toEqual(['A until 30']);
    expect(events('SET lock b PX 40000', 'B')).toEqual(['A until 40']);
    expect(events('SET lock b KEEPTTL', 'B')).toEqual([]);
    expect(events('SET lock b', 'B')).toEqual(['A until forever']);
    expect(events('DEL lock', 'B')).toEqual(['A freed by B, wrongly']);
  });

  test.each(['GETSET lock b', 'SET lock b GET'])('is taken over by %s', (line) => {
    const { events } = serverOf();
    events('SET lock a EX 30');
    expect(events(line, 'B')).toEqual(['A freed by null', 'B until forever']);
    expect(events(line, 'B')).toEqual([]);
  });

  test('is taken over by a plain SET only if the server has an epoch and the key no expiry', () => {
    const { events } = serverOf(EPOCH);
    events('SET lock a');
    expect(events('SET lock b EX 30', 'B')).toEqual(['A freed by null', 'B until 30']);
    expect(events('SET lock a EX 40')).toEqual(['B until 40']);
  });

  test.each(['DEL lock', 'UNLINK lock', 'PEXPIRE lock 0', 'EXPIRE lock -1', 'HDEL lock a'])('ends with %s', (line) => {
    const { events } = serverOf();
    expect(events('HINCRBY lock a 1')).toEqual(['A until forever']);
    expect(events(line)).toEqual(['A freed by A']);
  });

  test('is found expired at any message, and other keys have no events', () => {
    const { redis, events } = serverOf();
    events('SET lock a EX 30');
    expect(events('SET other a EX 30')).toEqual([]);
    redis.now = 30;
    expect(events('PING', 'B')).toEqual(['A freed by null']);
  });

  test('is granted once if one step creates it and sets its expiry', () => {
    const { redis, exec } = serverOf();
    expect(exec(['SETNX lock a', 'EXPIRE lock 30'])).toEqual([1, 1]);
    expect(redis.events).toEqual([
      { kind: 'granted', server: 'redis', key: 'lock', who: 'A', fence: 0, until: { $at: 30 } },
    ]);
  });
});

describe('the state', () => {
  test('does not depend on the order of writes and watches', () => {
    const texts = [false, true].map((isReversed) => {
      const { redis, say } = serverOf();
      const lines = [['SET a 1'], ['SET b 1'], ['WATCH x'], ['WATCH y x'], ['WATCH x', 'B']];
      for (const [line, from] of isReversed ? lines.toReversed() : lines) say(line!, from);
      return JSON.stringify(redis.state);
    });
    expect(texts[0]).toBe(texts[1]);
  });

  test('keeps no expired key and no watch that has ended', () => {
    const { redis, say, exec } = serverOf();
    const empty = redis.state;
    say('SET k v EX 1');
    for (const client of ['A', 'B', 'C']) say('WATCH k', client);
    redis.now = 1;
    expect(exec(['PING'])).toBe(null);
    say('UNWATCH', 'B');
    redis.give({ kind: 'closed', from: 'C' });
    expect(redis.state).toEqual(empty);
  });

  test.each(['__proto__', 'constructor', '$at', '$until', '\\$at'])('takes %s as a key like any other', (key) => {
    const { redis, say } = serverOf();
    expect([say(`GET ${key}`), say(`HSET ${key} ${key} 1`), say(`HGETALL ${key}`)]).toEqual([null, 1, [key, '1']]);
    expect(say(`EXISTS \\${key}`)).toBe(0);
    expect(takeApart('observed', redis.state as never, 0, true).times).toEqual([]);
  });
});

test('IFEQ writes or deletes only a key that has the value', () => {
  const { say } = serverOf();
  const lines = [
    'SET k b IFEQ a',
    'SET k a',
    'SET k b ifeq b',
    'SET k b IFEQ a GET',
    'DELEX k IFEQ a',
    'delex k ifeq b',
  ];
  expect(lines.map((line) => say(line))).toEqual([null, 'OK', null, 'a', 0, 1]);
  expect(say('SET k b IFEQ a NX')).toEqual({ error: 'ERR syntax error' });
});

test('an unsupported command is the whole reply of its transaction, which then changes nothing', () => {
  const { redis, say, exec } = serverOf();
  expect(exec(['GET', 'BLPOP q 0'])).toEqual({ unsupported: 'This Redis does not support the command BLPOP.' });
  expect(exec(['SET lock a', 'SET k a IFNE b'])).toEqual({ unsupported: 'This Redis does not support SET with IFNE.' });
  expect(redis.events).toEqual([]);
  expect(say('EXISTS lock')).toBe(0);
  expect(say('constructor')).toEqual({ unsupported: 'This Redis does not support the command CONSTRUCTOR.' });
});

test('an answer has a short name', () => {
  const { redis, say } = serverOf();
  const names = ['SET k v', 'GET x', 'EXISTS k', 'MGET k x', 'INCR k'].map((line) => {
    say(line);
    return redis.name;
  });
  expect(names).toEqual(['OK', 'nil', '1', '[v, nil]', 'ERR value is not an integer or out of r…']);
});
