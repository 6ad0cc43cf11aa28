// What is left of the path for a learner who has read, learnt and answered some of it.
import { intro, type LastAnswer, type PlanPart, type PracticeQuestion, passageKey, ranks } from '#lib/plan/types.ts';
import { pathParts, pathQuestions } from './path.ts';

export type Studied = {
  /** Keys of the passages that were read, or that teach only what the learner knows. */
  readonly taught: ReadonlySet<string>;
  /** Ids of the cards that were graded or set aside. */
  readonly begun: ReadonlySet<string>;
  /** The last answer to each question. */
  readonly said: ReadonlyMap<string, LastAnswer>;
  readonly played: ReadonlySet<'puzzle' | 'wizard'>;
  /** Ids of the exercises that were reviewed, passed or skipped for good. */
  readonly exercised: ReadonlySet<string>;
  /** Lessons and questions that the learner wants, whatever else the plan leaves out. */
  readonly kept: readonly string[];
};

export function openPath({ taught, begun, said, played, exercised, kept }: Studied): {
  readonly parts: readonly PlanPart[];
  readonly questions: readonly PracticeQuestion[];
} {
  const questions = pathQuestions().map((question) => ({
    ...question,
    needs: question.needs.filter(({ id }) => !taught.has(id)),
    said: said.get(question.id) ?? null,
  }));
  const needed = new Set(questions.flatMap(({ id, needs }) => (kept.includes(id) ? needs.map((one) => one.id) : [])));
  const parts = pathParts().flatMap((part): readonly PlanPart[] => {
    if (part.kind === 'answer') {
      return said.has(part.question) ? [] : [kept.includes(part.question) ? { ...part, rank: ranks.kept } : part];
    }
    if (part.kind === 'exercise')
      return exercised.has(part.exercise) ? [] : [{ ...part, needs: part.needs.filter((key) => !taught.has(key)) }];
    if (part.kind !== 'reading') return played.has(part.kind) ? [] : [part];
    const unread = part.passages.filter(({ anchor }) => !taught.has(passageKey(part.lesson, anchor)));
    const passages = unread.every(({ anchor }) => anchor === intro) ? [] : unread;
    const cards = part.cards.filter(({ id }) => !begun.has(id));
    const isKept =
      (kept.includes(part.lesson) && part.rank < ranks.rest) ||
      passages.some(({ anchor }) => needed.has(passageKey(part.lesson, anchor)));
    return passages.length + cards.length > 0
      ? [{ ...part, passages, cards, rank: isKept ? ranks.kept : part.rank }]
      : [];
  });
  return { parts, questions };
}
