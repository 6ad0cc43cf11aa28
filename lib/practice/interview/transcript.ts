// What the interviewer asked after the first answer, and what the learner replied.
import { gapById, type Rubric } from '../rubric.ts';
import type { FollowUp, Interview } from './interview.ts';

/** `reply` is null after a skip. */
export type AskedAndReplied = { readonly question: string; readonly reply: string | null };

export const questionOf = (rubric: Rubric, { gap, question }: FollowUp): string =>
  question ?? gapById(rubric, gap)?.ask ?? 'A follow-up';

/** Without the question that is still open. A former attempt can also have picks, probes and replies to an attack. */
export function transcriptOf(
  rubric: Rubric,
  { stage, answer, followUps, rounds }: Interview,
): readonly AskedAndReplied[] {
  const answered = stage === 'follow-up' ? followUps.slice(0, -1) : followUps;
  return [
    ...answered.map((one) => ({ question: questionOf(rubric, one), reply: one.reply?.text ?? null })),
    ...rubric.points.flatMap(({ id, label, ways }) => {
      const way = ways.find((one) => one.id === answer.ways?.[id]);
      return way ? { question: `You picked for “${label}”`, reply: way.says } : [];
    }),
    ...(answer.probes ?? []).flatMap(({ question, given }) => (question ? { question, reply: String(given) } : [])),
    ...rounds.flatMap(({ source, text }) =>
      source !== 'shown' && text ? { question: 'What stops the attack?', reply: text } : [],
    ),
  ];
}
