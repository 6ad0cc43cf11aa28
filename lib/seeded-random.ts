// Repeatable random numbers: a seed gives the same numbers on the server and in every browser, so an address can name a
// draw. Not for secrets.

/** Draws whole numbers from 0 to `below` - 1. */
export function chance(seed: number): (below: number) => number {
  // Similar seeds must not give similar numbers.
  let state = (Math.imul(seed ^ (seed >>> 16), 0x45d9f3b) ^ 0x9e3779b9) >>> 0;
  return (below) => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296) * below);
  };
}

export function shuffled<T>(things: readonly T[], next: (below: number) => number): readonly T[] {
  const mixed = [...things];
  for (let last = mixed.length - 1; last > 0; last -= 1) {
    const pick = next(last + 1);
    [mixed[last], mixed[pick]] = [mixed[pick]!, mixed[last]!];
  }
  return mixed;
}

/** A 32-bit number that looks random and is always the same for this text. */
export const hashOf = (text: string): number =>
  [...text].reduce((hash, sign) => Math.imul(hash ^ (hash >>> 13) ^ sign.charCodeAt(0), 0x5bd1e995), 1);

/** The item that this text draws. */
export const drawnBy = <T>(text: string, items: readonly T[]): T => items[(hashOf(text) >>> 8) % items.length]!;
