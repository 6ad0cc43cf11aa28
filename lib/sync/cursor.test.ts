import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { movedCursor, retyped } from './cursor.ts';

test.each([
  ['Key: |every lock ends.', 'Ask about clocks\nKey: |every lock ends.\nMore'],
  ['Key: |every lock ends.', 'Key: every lock ends. Ask\n\nKey: |every lock ends.'],
  ['mine|\nA long line that follows it', 'mine|\ntheirs\nA long line that follows it'],
  ['A long line that comes first\n|mine', 'A long line that comes first\ntheirs\n|mine'],
  ['One update| takes the seat', 'So: One update| takes the seat if it is free'],
  ['One update takes the seat|', 'One update takes the seat if it is free|'],
  ['first\n|a line that is gone\nlast', 'first\n|last'],
  ['|', 'from the phone|'],
  ['sent elsewhere|', '|'],
])('the cursor of %j goes to %j', (before, after) => {
  expect(movedCursor(before.replace('|', ''), after.replace('|', ''), before.indexOf('|'))).toBe(after.indexOf('|'));
});

const lines = fc.array(fc.lorem({ maxCount: 6 }), { maxLength: 5 });

test('the cursor stays at its letter, whatever happens to the other lines', async () => {
  const own = 'My own line, #1';
  const textOf = (above, below) => [...above, own, ...below].join('\n');
  const property = fc.property(lines, lines, lines, lines, fc.nat(own.length), (a, b, c, d, column) => {
    const before = textOf(a, b);
    const after = textOf(c, d);
    expect(movedCursor(before, after, before.indexOf(own) + column)).toBe(after.indexOf(own) + column);
  });
  await fc.assert(property);
});

test.each([
  ['locks end.\nold', 'Key: locks end.\nold', 'locks end. Ask', 'Key: locks end. Ask'],
  ['all locks end', 'all locks en', 'New\nall locks end', 'New\nall locks en'],
  ['', 'laptop', 'phone', 'phone\nlaptop'],
  ['first\n', 'first\nlaptop', 'first\nphone', 'first\nlaptop\nphone'],
  ['first\nsecond', 'first\nsecon', 'first', 'first'],
  ['every lock endz', 'every lock end', 'every lock ends. Ask', 'every lock ends. Ask'],
  ['one\nsecond line\nthird', 'one\nsecond line too\nthird', 'one\nthird', 'one\n too\nthird'],
  ['locks end\nask why', 'Klocks end\nask why ok', 'locks end soon\nask why not', 'Klocks end soon\nask why not ok'],
  ['a line to replace', 'new', 'a line to replace\nmore', 'new\nmore'],
])('the change from %j to %j, made in %j, gives %j', (stale, typed, fresh, expected) => {
  expect(retyped(stale, typed, fresh)).toBe(expected);
});

test('typing into a stale text loses no letter of the fresh one, and none that was typed', async () => {
  const text = lines.map((some) => some.join('\n'));
  const property = fc.property(text, text, fc.nat(), (stale, fresh, at) => {
    const typed = `${stale.slice(0, at % 99)}#1${stale.slice(at % 99)}`;
    const merged = retyped(stale, typed, fresh);
    expect(merged).toContain('#1');
    expect(merged.replace(/#1|\n/g, '')).toBe(fresh.replaceAll('\n', ''));
  });
  await fc.assert(property);
});
