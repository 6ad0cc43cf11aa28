// The choices of the design screen as data. Each option carries the design that it leads to.

type DesignOption<State> = {
  readonly value: string;
  readonly label: string;
  readonly leadsTo: State;
};

export type DesignChoice<State> = {
  /** Its name in a form. */
  readonly name: string;
  readonly question: string;
  readonly value: string;
  /** It needs only half a row. */
  readonly isNarrow?: boolean;
  readonly options: readonly DesignOption<State>[];
};
