// The learner's own sentences on a point, and who says that they address it. That does not make them right.
import type { Evidence } from '../claim.ts';
import type { Point, Rubric } from '../rubric.ts';
import type { Interview, ReadPoint, Turn } from './interview.ts';
import { findQuote, isAmong, sentencesIn, sentenceTextsIn } from './sentences.ts';

/** `heard` and `doubtful` are the grader's, `read` is a language model's, and `marked` is the learner's own word. */
export type PointWords = { readonly by: 'heard' | 'read' | 'marked' | 'doubtful'; readonly text: string };

export const isHeard = (words: PointWords | undefined): boolean => words !== undefined && words.by !== 'doubtful';

/** The whole sentences around these places. */
function textAround(sentences: readonly Evidence[], places: readonly Evidence[]): string {
  const touched = sentences.filter((one) => places.some(({ start, end }) => one.start < end && start < one.end));
  return touched.map(({ text }) => text.trim()).join(' ');
}

/** The site shows each point's goal. A sentence that only repeats one says nothing about a design. */
function ownSentencesIn({ points }: Rubric, { text }: Turn): readonly Evidence[] {
  const isGoal = isAmong(points.flatMap((point) => [point.label, ...sentenceTextsIn(point.text)]));
  return sentencesIn(text).filter((one) => !isGoal(one.text));
}

type OtherWitnesses = { readonly read?: ReadPoint | undefined; readonly marked?: string | undefined };

export function wordsOn(
  rubric: Rubric,
  turn: Turn,
  { id }: Point,
  { read, marked }: OtherWitnesses = {},
): PointWords | undefined {
  const heard = turn.hearing.points.find((one) => one.id === id);
  if (!heard && !read && !marked) return undefined;
  const sentences = ownSentencesIn(rubric, turn);
  const ofGrader = textAround(sentences, heard?.evidence ?? []);
  const quoted = read?.result === 'right' && findQuote(turn.text, read.quote);
  const ofReader = quoted && textAround(sentences, [quoted]);
  if (ofReader) return { by: 'read', text: ofReader };
  if (ofGrader && heard?.sure) return { by: 'heard', text: ofGrader };
  if (marked) return { by: 'marked', text: marked };
  return ofGrader ? { by: 'doubtful', text: ofGrader } : undefined;
}

/** The sentence of `turn` that the learner has marked last. An empty mark takes the earlier ones back. */
export function markedIn({ dismissals }: Interview, turn: Turn, { id }: Point): string | undefined {
  const marks = dismissals.filter(({ of, gap }) => of === 'unheard' && gap === id);
  return marks.findLast(({ quote }) => quote === '' || findQuote(turn.text, quote))?.quote || undefined;
}
