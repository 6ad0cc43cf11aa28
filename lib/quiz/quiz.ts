// Quiz questions as data, and how answers are judged. Pure, so that the page can answer at once and the server can
// judge again without trusting the page.
import type { Depth } from '#lib/cards/card.ts';
import { fitsField, type Sum } from './drill.ts';

export type QuizKind = 'single' | 'several' | 'order' | 'number' | 'predict' | 'trace' | 'drill';

/** The question about a history: is it safe, at which step does it break, which write should have been refused? */
export const traceAsks = ['safe', 'step', 'refused'] as const;
export type TraceAsk = (typeof traceAsks)[number];

type QuizOption = {
  readonly text: string;
  /** Why this option is right or wrong; in an ordering, why it has this place. */
  readonly why: string;
  readonly correct: boolean;
  /** For kind `number`: the foreseeable mistake that this option explains. */
  readonly value?: number;
};

export type QuizCode = {
  readonly lang: string;
  readonly text: string;
  /** The text in pieces, coloured on the server. */
  readonly tokens?: readonly { readonly text: string; readonly colour?: string }[];
};

/** A question as one case of a pair, in pieces. The changed ones are not in the other case. */
export type PairCase = {
  readonly number: number;
  readonly pieces: readonly { readonly text: string; readonly isChanged: boolean }[];
};

export type Quiz = {
  readonly id: string;
  readonly kind: QuizKind;
  readonly question: string;
  readonly code?: QuizCode | undefined;
  /** The anchor of the heading in its lesson whose text answers it, or `intro`. */
  readonly section?: string | undefined;
  /** A card on the same subject. Without a `section`, the card's paragraph answers the question. */
  readonly card?: string | undefined;
  /** Its lesson does not tell this case. */
  readonly newCase?: true | undefined;
  /** The key of the public report that it retells. */
  readonly cite?: string | undefined;
  /** The link to that report, in a question that is sent to the browser. */
  readonly report?: { readonly words: string; readonly href: string };
  /** Its point as a sentence that stands alone. */
  readonly remember?: string | undefined;
  /** In an ordering the options are in the right order. */
  readonly options: readonly QuizOption[];
  readonly answer?: number;
  readonly tolerance?: number;
  readonly unit?: string;
  /** For kind `number`: the calculation. */
  readonly why?: string;
  /** For kind `predict`: the demo whose outcome is asked for. For kind `trace`: the demo whose histories are shown. */
  readonly demo?: string;
  /** Shown after a miss: a key of content/answer-pictures.ts. */
  readonly picture?: string | undefined;
  /** For kind `trace`: the question, and the property it is about. The engine makes the options for each history. */
  readonly ask?: TraceAsk;
  readonly property?: string;
  /** For kind `drill`: the numbers that it asks for this time, their seed, and a seed that gives others. */
  readonly sum?: Sum & { readonly seed: number; readonly nextSeed: number };
  /** How often it has returned after a miss. Each turn shows the options in another order. */
  readonly turn?: number;
  readonly depth: Depth;
  /** Shown in place in its lesson, and not in the fold at the end. */
  readonly core?: true | undefined;
  /** One of a chapter's two cases, which differ in one fact. */
  readonly pair?: true | undefined;
  /** Only where it is asked next to the other case. */
  readonly pairCase?: PairCase;
};

/**
 * The positions of the chosen options for single, several and predict; their chosen order for order; a number for
 * number; the seed of the history and the chosen position for trace; a number for each field of a drill.
 */
export type QuizResponse = readonly number[] | number;

/** “I don’t know”, to a question of any kind. It chooses nothing, and is never right. */
export const dontKnow: QuizResponse = [];
export const isDontKnow = (given: QuizResponse | null): boolean => Array.isArray(given) && given.length === 0;
/** The same for a prediction. No option has this id. */
export const notKnown = '?';
export const dontKnowWords = 'You didn’t know. Here is the answer.';

/** Whether an answer has the right shape for this question. Any other shape is bad input, not a wrong answer. */
export function fitsQuestion(quiz: Quiz, given: QuizResponse): boolean {
  if (quiz.kind === 'number') return typeof given === 'number' && Number.isFinite(given);
  if (typeof given === 'number') return false;
  if (quiz.sum) return given.length === quiz.sum.asked.length && given.every(Number.isFinite);
  if (quiz.kind === 'trace') return given.length === 2 && given.every((one) => Number.isInteger(one) && one >= 0);
  const inRange = given.every((at) => Number.isInteger(at) && at >= 0 && at < quiz.options.length);
  if (!inRange || new Set(given).size !== given.length) return false;
  if (quiz.kind === 'order') return given.length === quiz.options.length;
  return quiz.kind === 'several' ? given.length > 0 : given.length === 1;
}

/** Judges an answer of the right shape. Only the engine can judge a history: see lib/node/course/quiz/judge.ts. */
export function isCorrect(quiz: Quiz, given: QuizResponse): boolean {
  if (quiz.kind === 'trace') throw new Error(`${quiz.id} is judged by the engine`);
  if (isDontKnow(given)) return false;
  if (typeof given === 'number') return Math.abs(given - (quiz.answer ?? Number.NaN)) <= (quiz.tolerance ?? 0);
  if (quiz.sum) return quiz.sum.asked.every((field, at) => fitsField(field, given[at]));
  if (quiz.kind === 'order') return given.every((at, place) => at === place);
  const right = quiz.options.flatMap((option, at) => (option.correct ? [at] : []));
  return right.length === given.length && right.every((at) => given.includes(at));
}

/** How much of an answer with several parts is right. Null for a question with one decision. */
function scoreOf(quiz: Quiz, given: QuizResponse): { readonly found: number; readonly words: string } | null {
  if (typeof given === 'number') return null;
  if (quiz.kind === 'order') {
    const found = given.filter((at, place) => at === place).length;
    return { found, words: `${found} of ${given.length} in place` };
  }
  if (quiz.kind !== 'several') return null;
  const found = given.filter((at) => quiz.options[at]?.correct).length;
  const extra = given.length - found;
  const words = `${found} of ${quiz.options.filter(({ correct }) => correct).length}`;
  return { found, words: extra === 0 ? words : `${words}, with ${extra} wrong ${extra === 1 ? 'choice' : 'choices'}` };
}

/** “Right.”, or “Not quite: 1 of 2.” A `remark` follows the first words. */
export function verdictWords(quiz: Quiz, given: QuizResponse, isRight: boolean, remark = ''): string {
  if (isDontKnow(given)) return dontKnowWords;
  const score = scoreOf(quiz, given);
  const verdict = isRight ? 'Right' : score?.found ? 'Not quite' : 'Wrong';
  return `${verdict}${remark}${score ? `: ${score.words}` : ''}.`;
}

type Shuffled = Pick<Quiz, 'id' | 'kind' | 'turn'> & { readonly options: readonly unknown[] };

function orderById(quiz: Shuffled): readonly number[] {
  let seed = 2166136261;
  for (const letter of quiz.id) seed = Math.imul(seed ^ letter.charCodeAt(0), 16777619);
  const order = quiz.options.map((_, at) => at);
  for (let last = order.length - 1; last > 0; last -= 1) {
    seed = Math.imul(seed ^ (seed >>> 15), 2246822519) >>> 0;
    const pick = seed % (last + 1);
    [order[last], order[pick]] = [order[pick]!, order[last]!];
  }
  const solved = order.every((at, place) => at === place);
  return quiz.kind === 'order' && solved ? [...order.slice(1), order[0]!] : order;
}

/** The orders repeat after so many turns, which bounds the work. */
const maxTurns = 64;

/**
 * The order in which options are shown. It depends only on the question's id and turn, so that a page rendered ahead of
 * time and the browser agree. An ordering is never shown solved.
 */
export function shownOrder(quiz: Shuffled): readonly number[] {
  const turn = (quiz.turn ?? 0) % maxTurns;
  if (turn === 0) return orderById(quiz);
  const last = shownOrder({ ...quiz, turn: turn - 1 });
  const drawn = Array.from({ length: 20 }, (_, draw) => orderById({ ...quiz, id: `${turn} ${draw} ${quiz.id}` }));
  return drawn.find((order) => order.join() !== last.join()) ?? last;
}

/** Whether the answer is right, or why it cannot be judged. */
export type Judge = (quizId: string, given: QuizResponse) => boolean | 'no-such-question' | 'no-answer';
