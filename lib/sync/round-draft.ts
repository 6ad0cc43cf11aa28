// The drafts of the latest quiz rounds. Each holds its round's `address`, and answers to its `drills`.
import type { RoundAnswer } from '#lib/quiz/round-state.ts';
import { type DraftRow, valueIn } from './draft.ts';

export const roundDraftName = 'quiz-round';

/** A draft's writer is the id of its round, alone or before an underscore. */
export const drillsIn = (drafts: readonly DraftRow[], roundId: string): readonly RoundAnswer[] =>
  drafts
    .filter(({ writer }) => `${writer}_`.startsWith(`${roundId}_`))
    .flatMap((draft) => Object(valueIn(draft)).drills)
    .filter((one) => typeof one?.quizId === 'string' && typeof one.correct === 'boolean');
