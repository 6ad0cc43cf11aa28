// Chooses the case of a learner's next mock. The same history gives the same case, so a reload changes nothing.
import { drawnBy } from '#lib/seeded-random.ts';

type Candidate = {
  readonly questionId: string;
  /** Lower for a question that interviewers ask more often. */
  readonly rank: number;
  /** The share of the points up to the learner's level that they have not been taught. */
  readonly untaught: number;
  /** Their last answer to this question was weak. */
  readonly isWeak: boolean;
  /** When they last answered it, in milliseconds; 0 if never. */
  readonly answeredAt: number;
};

/** About one point of a question. The mock asks it too, as an interviewer would. */
const maxUntaughtOfNew = 0.25;

/** Up to this rank, a question is a common case. */
export const maxCommonRank = 55;

/** `lastQuestionId` is that of their last mock. `seed` differs by learner and by their number of mocks. */
export function chooseCase<One extends Candidate>(
  all: readonly One[],
  lastQuestionId: string | undefined,
  seed: string,
): One {
  const wishes: readonly ((one: Candidate) => boolean)[] = [
    // The first mock is often the only one, so it rehearses what an interviewer is likely to ask.
    ({ rank }) => lastQuestionId !== undefined || rank <= maxCommonRank,
    // A known answer would be recited, not designed.
    ({ answeredAt, untaught }) => answeredAt === 0 && untaught <= maxUntaughtOfNew,
    // Finer steps would give all new learners the same case.
    ({ untaught }) => untaught === 0,
    ({ untaught }) => untaught <= 0.5,
    ({ answeredAt }) => answeredAt === 0,
    ({ questionId }) => questionId !== lastQuestionId,
    ({ isWeak }) => isWeak,
  ];
  const left = wishes.reduce((some, wish) => (some.some(wish) ? some.filter(wish) : some), all);
  const oldest = Math.min(...left.map(({ answeredAt }) => answeredAt));
  const unfamiliar = left.filter(({ answeredAt }) => answeredAt === oldest);
  return drawnBy(seed, unfamiliar);
}
