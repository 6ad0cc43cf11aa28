const all = new Intl.ListFormat('en-GB');

function linesText(lines: readonly number[]): string {
  const [first = 0] = lines;
  if (lines.length === 1) return `line ${first}`;
  const isRange = lines.length > 2 && lines.every((line, at) => line === first + at);
  return `lines ${isRange ? `${first} to ${lines.at(-1)}` : all.format(lines.map(String))}`;
}

/** What to say about the line that the learner picked. Null is “nothing is wrong”. */
export function lineVerdictOf(wrongLines: readonly number[], picked: number | null): string {
  if (wrongLines.length === 0) return picked === null ? 'Right: this code has no bug.' : 'Wrong: this code has no bug.';
  const place = linesText(wrongLines);
  if (picked === null) return `Wrong: there is a bug in ${place}.`;
  return `${wrongLines.includes(picked) ? 'Right' : 'Wrong'} line: the bug is in ${place}.`;
}
