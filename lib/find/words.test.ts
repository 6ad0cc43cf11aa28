import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stemOf, synonymsIn, wordsOf } from './words.ts';

describe('words', () => {
  test.each([
    ['pause', 'pauses', 'paused', 'pausing'],
    ['fence', 'fences', 'fenced', 'fencing'],
    ['lock', 'locks', 'locked', 'locking'],
    ['retry', 'retries', 'retried', 'retrying'],
    ['stop', 'stops', 'stopped', 'stopping'],
    ['zombie', 'zombies'],
    ['idempotent', 'idempotency'],
    ['serializable', 'serialisable'],
    ['authorize', 'authorise', 'authorisation'],
    ['behavior', 'behaviours'],
    ['expire', 'expires', 'expired', 'expiring', 'expiry'],
  ])('%s and its forms have one stem', (...forms) => {
    expect(new Set(forms.map(stemOf)).size).toBe(1);
  });

  test.each([
    ['trace', 'race'],
    ['stripe', 'strike'],
    ['string', 'str'],
    ['redis', 'red'],
    ['need', 'ne'],
    ['process', 'proce'],
    ['status', 'state'],
  ])('%s is not %s', (one, two) => {
    expect(stemOf(one)).not.toBe(stemOf(two));
  });

  test('a stem is never empty', async () => {
    await fc.assert(
      fc.property(fc.stringMatching(/^[a-z]{1,12}$/), (word) => {
        expect(stemOf(word).length).toBeGreaterThan(0);
      }),
    );
  });

  test('a synonym gives the words of the course, inside a longer query too', () => {
    expect(synonymsIn(wordsOf('stop-the-world and fencing'))).toEqual(['pause']);
    expect(synonymsIn(wordsOf('after zombies'))).toEqual(['old', 'leader']);
    expect(synonymsIn(wordsOf('fencing token'))).toEqual([]);
  });
});
