// The learner's own sentence on a point: the grader's guess, and the learner's Yes or No.
import { perObject } from '#lib/memo.ts';
import type { Evidence } from '../claim.ts';
import type { Point, Rubric } from '../rubric.ts';
import { faultsIn } from './faults.ts';
import {
  type Interview,
  latestAnswerOf,
  type MoveStamp,
  type ReadPoint,
  repairOf,
  type SeenFinding,
  type Turn,
} from './interview.ts';
import { findQuote, hasSentence, isAmong, sentencesIn, sentenceTextsIn } from './sentences.ts';

/** `isFound`: the grader or a language model is sure that `text` addresses the point. That does not make it right. */
export type PointWords = { readonly text: string; readonly isFound: boolean };

/** More would not fit a phone's screen beside the point. */
const maxQuote = 200;

/** Dictated speech is cut anywhere, so a place often reaches a few words into the next piece. */
const isMostlyAt = (one: Evidence, two: Evidence): boolean =>
  2 * (Math.min(one.end, two.end) - Math.max(one.start, two.start)) >= Math.min(one.text.length, two.text.length);

/** The site shows each point's goal. A sentence that only repeats one says nothing about a design. */
const goalTestOf = perObject((points: Rubric['points']) =>
  isAmong(points.flatMap((point) => [point.label, ...sentenceTextsIn(point.text)])),
);

const sentencesOf = perObject(({ text }: Turn) => sentencesIn(text));

/** The whole sentences around a place, or the last of them that fit, since a point mostly ends with what decides it. */
function textAround({ points }: Rubric, turn: Turn, place: Evidence | null | undefined): string {
  const { text } = turn;
  const isGoal = goalTestOf(points);
  const touched = sentencesOf(turn).filter((one) => place && isMostlyAt(place, one) && !isGoal(one.text));
  const last = touched.at(-1);
  // Speech without punctuation has no sentences, so its quotation begins with the place, and is as long as it may be.
  if (place && last && last.end < text.length && !/[.?!\n][”"')]?\s*$/.test(last.text))
    return text
      .slice(place.start, place.start + maxQuote)
      .replace(place.start + maxQuote < text.length ? /\s+\S*$/ : /\s+$/, '');
  const first = touched.find(({ start }) => last!.end - start <= maxQuote) ?? last;
  return first ? text.slice(first.start, last!.end).trim() : '';
}

export function wordsOn(rubric: Rubric, turn: Turn, { id }: Point, read?: ReadPoint): PointWords {
  const heard = turn.hearing.points.find((one) => one.id === id);
  const fault = faultsIn(rubric, turn).find(({ point }) => point === id);
  const ofReader = read?.result === 'right' && textAround(rubric, turn, findQuote(turn.text, read.quote));
  const text = ofReader || textAround(rubric, turn, (heard ?? fault)?.evidence[0]);
  const isSure = Boolean(ofReader) || (heard?.sure === true && read?.result !== 'missing');
  return { text, isFound: text !== '' && isSure && !fault };
}

/** `said` is the sentence that got the learner's Yes, or false after their No. */
type Confirmation = MoveStamp & { readonly said: string | false };

/** A Yes holds as long as its sentence stays, and a No only for its own try. An empty Yes takes both back. */
export function confirmationOn(interview: Interview, { id }: Pick<Point, 'id'>): Confirmation | undefined {
  const { text } = latestAnswerOf(interview);
  const isOfThisTry = ({ at }: MoveStamp): boolean => at > (repairOf(interview)?.at ?? -1);
  const holds = (yes: MoveStamp & SeenFinding): boolean =>
    yes.quote === '' || Boolean((isOfThisTry(yes) ? findQuote : hasSentence)(text, yes.quote));
  const last = interview.dismissals.findLast(
    (one) => one.gap === id && (one.of === 'denied' || (one.of === 'unheard' && holds(one))),
  );
  if (last?.of === 'denied') return isOfThisTry(last) ? { ...last, said: false } : undefined;
  return last?.quote ? { ...last, said: last.quote } : undefined;
}

export const isDenied = (interview: Interview, point: Point): boolean =>
  confirmationOn(interview, point)?.said === false;
