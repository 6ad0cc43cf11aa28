// How numbers with units appear in running text.

const noBreak = '\u00a0';
const spaced = /(\d) (?=(?:[mµn]?s|min|h|%|[kMG]B|ppm)(?![\p{L}\d]))/gu;

/** Keeps a number on one line with its unit. */
export function withUnits(text: string): string {
  return text.replace(spaced, `$1${noBreak}`);
}
