import { expect, test } from 'vitest';
import { answer, cells } from '#lib/lock/index.ts';
import { keyOf, verdictsFile } from './verdicts.ts';

// After a change to the engine, run this file with --update and read the difference.
test('content/matrix.jsonl has what a search of each cell finds', { timeout: 300_000 }, async () => {
  const lines = cells()
    .map(answer)
    .flatMap((found) => (found.kind === 'searched' ? `${JSON.stringify([keyOf(found), found.verdict])}\n` : []));
  expect(lines.length).toBeGreaterThan(500);
  await expect(lines.join('')).toMatchFileSnapshot(verdictsFile);
});
