// A numeric drill: a function that makes a calculation from given numbers, with its question, answers and working.

/** Makes the sum for one of these values; a seed decides which. */
export type PickOne = <T>(first: T, ...others: readonly T[]) => T;

export type DrillField = {
  readonly label: string;
  readonly answer: number;
  /** The difference that still counts as right. */
  readonly tolerance?: number;
  readonly unit?: string;
};

export type Sum = {
  readonly question: string;
  readonly asked: readonly DrillField[];
  readonly working: readonly string[];
};

export type Drill = {
  readonly id: string;
  readonly title: string;
  /** Its rule as a sentence that stands alone. */
  readonly remember: string;
  readonly lesson: string;
  /** The anchor of the section that teaches it. */
  readonly heading: string;
  /** Keys of the bibliography. */
  readonly cites: readonly string[];
  readonly make: (pick: PickOne) => Sum;
};

/** Formats a length of time for a question and its working. */
export const ms = (value: number) => `${value} ms`;
export const s = (value: number) => `${value} s`;

/** The sum of a drill: its own example for null, otherwise other numbers. The same seed gives the same numbers. */
export function sumOf(drill: Drill, seed: number | null): Sum {
  let state = seed ?? 0;
  return drill.make((first, ...others) => {
    if (seed === null) return first;
    const all = [first, ...others];
    state = (Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9) >>> 0;
    return all[(state >>> 8) % all.length] ?? first;
  });
}

/** The next seed that gives the drill other numbers. */
export function otherNumbers(drill: Drill, seed: number | null): number {
  const now = sumOf(drill, seed).question;
  let next = (seed ?? -1) + 1;
  while (sumOf(drill, next).question === now) next += 1;
  return next;
}

/** Allows for the rounding of decimal fractions. */
export const fitsField = ({ answer, tolerance = 0 }: DrillField, typed: number | undefined): boolean =>
  typed !== undefined && Math.abs(typed - answer) <= tolerance + 1e-9;

/** “Validity: 4828 ms”. */
export const fieldWords = ({ label, unit }: DrillField, value: number | undefined): string =>
  `${label}: ${value}${unit ? ` ${unit}` : ''}`;
