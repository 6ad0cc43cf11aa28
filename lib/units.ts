// How numbers with units appear in running text.

const noBreak = '\u00a0';
const spaced = /(\d) (?=(?:[mµn]?s|min|h|%|[kMG]B|ppm)(?![\p{L}\d]))/gu;

/** Keeps a number on one line with its unit. */
export function withUnits(text: string): string {
  return text.replace(spaced, `$1${noBreak}`);
}

/** 40 → "40 s", 600 → "10 min". */
export function shortDuration(exact: number): string {
  const seconds = Math.round(exact * 1000) / 1000;
  if (seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  if (seconds % 3600 === 0) return `${seconds / 3600} h`;
  return seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`;
}
