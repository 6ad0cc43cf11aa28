import { assert, expect, test } from 'vitest';
import { choicesFromQuery } from '#lib/demo/choices-url.ts';
import { fromQuery } from '#lib/demo/demo-url.ts';
import { compile, experiment } from '#lib/lock/index.ts';
import { attacked } from '#lib/practice/attack/attack.fixture.ts';
import { addressOf } from './run-attack.ts';

function addressFor(question: string, leaseSeconds: number): string | null {
  const result = attacked(question, { lock: 'redis', leaseSeconds });
  assert(result.kind === 'broken');
  return addressOf(result.run);
}

test.each(['booking', 'payments', 'cron', 'lock-service', 'redis-lock'])(
  'the link of %s opens the broken run',
  (question) => {
    const query = Object.fromEntries(new URLSearchParams(addressFor(question, 30)?.split('?')[1]));
    const read = choicesFromQuery(query);
    assert(read.kind === 'choices');
    const made = experiment(read.choices, read.property);
    assert(made.kind === 'scenario');
    const opened = fromQuery(compile(made.scenario), query);
    expect(opened.kind === 'place' && opened.trace.broken).toEqual([read.property]);
  },
);

test('a run with a lease that no address allows has no link', () => {
  expect(addressFor('booking', 600)).toBeNull();
});
