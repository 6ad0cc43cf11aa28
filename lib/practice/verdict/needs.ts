// What each point of an answer still needs, and which of them leads the verdict. The grader's guesses only decide what
// is asked: a point is wrong by a pick, a No or a language model's flaw, and is covered by a Yes.
import type { PickResult } from '../interview/picks.ts';
import type { ModelFlaw } from '../interview/readings.ts';
import type { PointWords } from '../interview/said.ts';
import { findQuote, sentenceTextsIn } from '../interview/sentences.ts';
import type { Point, Way } from '../rubric.ts';

export type JudgedPoint = Pick<Point, 'id' | 'label' | 'topic' | 'section' | 'ask' | 'case' | 'weight' | 'advice'> &
  PointWords & {
    /** What any design must achieve. */
    readonly goal: string;
    /** Its place among the deciding points, from 1. It is 0 for any other. */
    readonly decides: number;
    readonly result: PickResult;
    /** `earlier` is the last attempt. After a `template`, the learner checks the words from memory. */
    readonly by: 'pick' | 'reading' | 'earlier' | 'template';
    readonly way?: Pick<Way, 'id' | 'says' | 'flaw'> | undefined;
    /** A later pick was better, and does not count. */
    readonly isChanged?: boolean;
    /** A language model's flaw, in the words of this try. */
    readonly suspicion?: ModelFlaw | undefined;
    /** The sentence that got the learner's Yes, or false after their No. */
    readonly said?: string | false | undefined;
    /** It has had its Yes or No in this later try. */
    readonly isCheckedNow?: boolean;
    /** Its words are not those that were found in the first try, which the pick was about. */
    readonly isReworded?: boolean;
    /** It needs no Yes. */
    readonly isTaken?: boolean;
    /** In an earlier try. It `isMended` by a Yes in this one. */
    readonly wasMissed?: boolean;
    readonly isMended?: boolean;
    /** Its flawed ways, in a later try. That has no picks, and its Yes must not cover a known flaw. */
    readonly traps?: readonly string[] | undefined;
  };

/** Plain JSON. `text` is empty if it was only said aloud, and `earlier` is the try before it, if there was one. */
export type JudgedAnswer = {
  readonly text: string;
  readonly earlier?: string | undefined;
  readonly points: readonly JudgedPoint[];
};

/** To `check` a suspicion, `fix` a flawed pick, `add` what was left out, `ask` if it was said, or `confirm` that. */
export type Need = 'check' | 'fix' | 'add' | 'ask' | 'confirm';

export function needOf({ text, points }: JudgedAnswer, point: JudgedPoint): Need | undefined {
  const { result, said, wasMissed } = point;
  if (point.suspicion) return 'check';
  if (result === 'flawed' && !wasMissed) return 'fix';
  if ((result === 'missing' && !wasMissed) || said === false) return 'add';
  if (said || text === '' || (result !== 'right' && !wasMissed)) return undefined;
  if (wasMissed || !point.isFound || point.by === 'template') return 'ask';
  // The reward for a later try names all its points, so none of them may rest on the grader's guess.
  const isAtStake = point.isReworded && points.some((one) => one.wasMissed);
  return isAtStake || (point.decides > 0 && !point.isTaken) ? 'confirm' : undefined;
}

export const isQuestion = (need: Need | undefined): boolean => need === 'ask' || need === 'confirm';

export type VerdictTask = { readonly point: JudgedPoint; readonly need: Need };

const ranks: Readonly<Record<Need, number>> = { check: 0, fix: 1, add: 1, ask: 3, confirm: 4 };

/** In a later try, a No does not end the check that its counter has announced. */
function rankOf({ earlier }: JudgedAnswer, { point, need }: VerdictTask): number {
  if (need === 'add' && point.said === false && earlier !== undefined) return ranks.confirm + 1;
  return need === 'ask' && point.wasMissed ? 2 : ranks[need];
}

const placeOf = ({ point, need }: VerdictTask): number =>
  point.decides || 20 - 2 * point.weight - Number(need === 'fix');

export const isFromMemory = ({ points }: JudgedAnswer): boolean => points.some(({ by }) => by === 'template');

/** The worst first. An answer from memory is checked to its end, in its own order, before anything is fixed. */
export function tasksOf(answer: JudgedAnswer): readonly VerdictTask[] {
  const tasks = answer.points.flatMap((point) => {
    const need = needOf(answer, point);
    return need ? { point, need } : [];
  });
  const first = isFromMemory(answer) ? tasks.filter(({ need }) => isQuestion(need)) : [];
  const rest = tasks.filter((task) => !first.includes(task));
  return [
    ...first,
    ...rest.sort((one, two) => rankOf(answer, one) - rankOf(answer, two) || placeOf(one) - placeOf(two)),
  ];
}

export const fixesOf = (answer: JudgedAnswer): readonly JudgedPoint[] =>
  tasksOf(answer).flatMap(({ point, need }) => (isQuestion(need) ? [] : point));

/** The points that this try has mended, the most important first. */
export const mendedIn = ({ points }: JudgedAnswer): readonly JudgedPoint[] =>
  points
    .filter(({ isMended, suspicion }) => isMended && !suspicion)
    .sort((one, two) => placeOf({ point: one, need: 'ask' }) - placeOf({ point: two, need: 'ask' }));

export const isNewIn = ({ earlier = '' }: JudgedAnswer, words: string): boolean => !findQuote(earlier, words);

/** No point can be said in fewer than three words. */
const canSayPoint = (words: string): boolean => words.split(/\s+/).length >= 3;

export const sentencesOf = ({ text }: JudgedAnswer): readonly string[] =>
  [...new Set(sentenceTextsIn(text))].filter(canSayPoint);

const stemsOf = (text: string): ReadonlySet<string> => new Set(text.toLowerCase().match(/\b[a-z]{5}/g));

/** The grader's guess, or else the sentence that has most words of the point. A missed point needs new words. */
export function nearestTo(answer: JudgedAnswer, point: JudgedPoint): string | undefined {
  const fits = (words: string): boolean => canSayPoint(words) && (!point.wasMissed || isNewIn(answer, words));
  if (fits(point.text)) return point.text;
  const sentences = sentencesOf(answer).filter(fits);
  const wanted = [point.advice, point.label, point.topic].flatMap((text) => [...stemsOf(text)]);
  const nearness = sentences.map((sentence) => {
    const stems = stemsOf(sentence);
    const isTaken = answer.points.some(({ isFound, text, said }) =>
      (said || (isFound && text) || '').includes(sentence),
    );
    return wanted.filter((stem) => stems.has(stem)).length - 2 * Number(isTaken);
  });
  const best = Math.max(...nearness);
  return best > 1 ? sentences[nearness.indexOf(best)] : undefined;
}
