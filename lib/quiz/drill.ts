// A numeric drill: a function that makes a calculation from given numbers, with its question, answers and working.

/** Makes the sum for one of these values; a seed decides which. */
export type Pick = <T>(first: T, ...others: readonly T[]) => T;

export type Asked = {
  readonly label: string;
  readonly answer: number;
  /** The difference that still counts as right. */
  readonly tolerance?: number;
  readonly unit?: string;
};

export type Sum = {
  readonly question: string;
  readonly asked: readonly Asked[];
  readonly working: readonly string[];
};

export type Drill = {
  readonly id: string;
  readonly title: string;
  readonly lesson: string;
  /** Keys of the bibliography. */
  readonly cites: readonly string[];
  readonly make: (pick: Pick) => Sum;
};

/** Formats a length of time for a question and its working. */
export const ms = (value: number) => `${value} ms`;
export const s = (value: number) => `${value} s`;
