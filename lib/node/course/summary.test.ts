import { expect, test } from 'vitest';
import { decisionTable, threeMistakes } from './cheat-sheet.ts';

test('each of the three mistakes is a quoted sentence, with one to say instead', () => {
  const mistakes = threeMistakes();
  expect(mistakes).toHaveLength(3);
  expect(mistakes.map(({ said, better }) => `${said} ${better}`)).toEqual([
    expect.stringMatching(/SETNX.*SET NX PX/),
    expect.stringMatching(/long TTL.*short TTL/),
    expect.stringMatching(/solve all.*whether I need a lock/),
  ]);
  for (const { said, better } of mistakes) {
    expect(said).toMatch(/^“.+”$/);
    expect(better).toMatch(/^“.+”$/);
    expect(better.length).toBeLessThan(400);
  }
});

test('the decision framework has five rows, which make sense outside their chapter', () => {
  const rows = decisionTable().rows.map((cells) => cells.join(' '));
  const expected = [
    /best-effort.*Redis/,
    /Correctness.*tokens/,
    /database.*FOR UPDATE/,
    /one region/,
    /Kubernetes Lease/,
  ];
  expect(rows).toEqual(expected.map((row) => expect.stringMatching(row)));
  expect(rows.join()).not.toMatch(/below|above/);
});
