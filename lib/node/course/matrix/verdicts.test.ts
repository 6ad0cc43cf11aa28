// After a change to the engine, run this file with PUBLISH=1 and read the difference.
// @module-tag slow
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { answer, cells } from '#lib/lock/index.ts';
import { filesUnder, isTest, read } from '#lib/testing/sources.fixture.ts';
import { keyOf, verdictsFile } from './verdicts.ts';

const engine = filesUnder('lib/lock').filter((file) => !isTest(file));

/** The file's first line says that this very engine has found these very verdicts. */
function checksumOf(lines: readonly string[]): string {
  const hash = createHash('sha256').update([...engine.toSorted().map(read), ...lines].join('\n'));
  return JSON.stringify(['checksum', hash.digest('hex')]);
}

test('content/matrix.jsonl has what a search of each cell finds', { timeout: 300_000 }, () => {
  const [checksum, ...stored] = readFileSync(verdictsFile, 'utf8').trim().split('\n');
  const isUpToDate = checksum === checksumOf(stored);
  const found = cells()
    .filter((_, at) => !isUpToDate || at % 37 === 0)
    .map(answer)
    .flatMap((one) => (one.kind === 'searched' ? JSON.stringify([keyOf(one), one.verdict]) : []));
  expect(found.length).toBeGreaterThan(10);
  if (isUpToDate) expect(stored).toEqual(expect.arrayContaining(found));
  else if (process.env.PUBLISH) writeFileSync(verdictsFile, [checksumOf(found), ...found, ''].join('\n'));
  else {
    expect(stored).toEqual(found);
    expect.fail('The verdicts still hold. Run this file with PUBLISH=1, or every later run searches all cells.');
  }
});
