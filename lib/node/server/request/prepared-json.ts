import 'server-only';

/** JSON that a route has written itself, and that a browser may have already. */
export type PreparedJson = {
  readonly etag: string;
  /** Null if the request names this `etag`. The first part is the same for every learner. */
  readonly parts: readonly Buffer[] | null;
};

export const isPreparedJson = (answer: object | null): answer is PreparedJson => answer !== null && 'etag' in answer;
