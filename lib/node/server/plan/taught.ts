import 'server-only';

/** For each question, the ids of the points whose idea the learner has not been taught. Empty without a plan. */
export async function untaughtPoints(_userId: string): Promise<ReadonlyMap<string, readonly string[]>> {
  return new Map();
}
