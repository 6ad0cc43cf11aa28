// Where a program differs from the one that it was made from. Lines count from 1.

/** The lines that the original does not have. */
export function changedLines(source: string, original: string): readonly number[] {
  const known = new Set(['', ...original.split('\n').map((line) => line.trim())]);
  return source.split('\n').flatMap((line, at) => (known.has(line.trim()) ? [] : at + 1));
}

/** The first and the last line that differ. Unlike `changedLines`, it finds lines that were moved or deleted. */
export function changedSpan(source: string, original: string): readonly [number, number] {
  const now = source.split('\n');
  const was = original.split('\n');
  const first = now.findIndex((line, at) => line !== was[at]) + 1;
  const last = now.findLastIndex((line, at) => line !== was[at + was.length - now.length]) + 1;
  return [first, Math.max(first, last)];
}
