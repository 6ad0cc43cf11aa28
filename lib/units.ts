// How numbers with units appear in running text.

const NO_BREAK = '\u00a0';
const SPACED = /(\d) (?=(?:[mµn]?s|min|h|%|[kMG]B|ppm)(?![\p{L}\d]))/gu;

/** Keeps a number on one line with its unit. */
export function withUnits(text: string): string {
  return text.replace(SPACED, `$1${NO_BREAK}`);
}
