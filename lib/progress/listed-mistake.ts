/** An open mistake as Progress lists it. */
export type ListedMistake = {
  /** The statement to remember. */
  readonly text: string;
  /** The case that it is about. Empty if it holds anywhere. */
  readonly about: string;
  /** Where it is taught. */
  readonly href: string;
  /** Several cards can teach one statement. */
  readonly count: number;
};
