// How an open tab learns whether another tab or device has changed the learner's data.

/** `drafts` are typed text and places in lessons. A change of `work` may be any change, also of drafts. */
export type ChangeTopic = 'work' | 'drafts';

/** For one tab. A mark stays the same until somebody else changes its topic. */
export type ChangeMarks = Readonly<Record<ChangeTopic, string>> & {
  /** When the server's process started. Before that, a restore may have taken back what this tab itself has saved. */
  readonly startedAt?: number;
};

/** A request that names its tab in this header gets `changes` in the replies of /api/me and /api/reviews. */
export const tabHeader = 'Fencepost-Tab';

/** The body of /api/changes. */
export type ChangesReply = { readonly now: number; readonly changes: ChangeMarks };
