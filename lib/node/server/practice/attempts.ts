// Saves answers that were built with the template, and sums up a learner's attempts.
import 'server-only';
import { createHash } from 'node:crypto';
import { type Miss, questionCardId } from '#lib/cards/miss.ts';
import { type CourseQuestion, questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { addAttempt, findAttempt, type ListedScore, listScores, updateAttempt } from '#lib/node/store/attempts.ts';
import { transact } from '#lib/node/store/database.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import type { Tried } from '#lib/practice/help.ts';
import type { Level } from '#lib/practice/rubric.ts';
import { queryOfChoices, type TemplateChoices } from '#lib/practice/template/address.ts';
import { formerWaysIn, unusedWordsIn } from '#lib/practice/template/former.ts';
import { missedBlanksIn } from '#lib/practice/template/missed-blank.ts';
import { choicesIn, fillingOf, firstMissesIn } from '#lib/practice/template/template.ts';
import { type BlankOption, textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { countedPoints } from '#lib/practice/verdict/score.ts';
import { bringMissedCards } from '../cards/reviews.ts';
import { bringPointCards } from './point-cards.ts';

type SaveResult =
  | { readonly kind: 'saved'; readonly id: string; readonly questionId: string }
  | { readonly kind: 'no-such-question' }
  /** This id belongs to another answer, which stays as it is. */
  | { readonly kind: 'id-taken' };

type TickResult = { readonly kind: 'saved' } | { readonly kind: 'no-such-attempt' };

type FilledTemplate = {
  id: string;
  questionId: string;
  level: Level;
  choices: TemplateChoices;
  seconds: number;
  recalled?: string | undefined;
};

type JudgedChoices = {
  choices: TemplateChoices;
  paragraph: string;
  misses: readonly BlankOption[];
  isScored: boolean;
  /** What returns as a question. */
  returning: readonly Miss[];
};

/**
 * The choices of an earlier template make no reviewed text. Their flaws are known, but they cannot pass.
 * It had other blanks, so its misses return as their points.
 */
function judgedChoices(question: CourseQuestion, { level, choices }: FilledTemplate): JudgedChoices {
  const filling = fillingOf(templateOf(question, level), choices);
  if (!filling.open)
    return {
      choices: choicesIn(filling),
      paragraph: textOfAnswer(filling.answer),
      misses: firstMissesIn(filling),
      isScored: true,
      returning: missedBlanksIn(question.id, filling).map(({ miss }) => miss),
    };
  const ways = formerWaysIn(question, choices);
  const misses = ways.filter(({ flaw }) => flaw);
  const tool = unusedWordsIn(choices);
  const paragraph = [tool && `I’d use ${tool}.`, ...ways.map(({ says }) => says)].join(' ').replaceAll('`', '').trim();
  const returning = misses.flatMap(({ point }): Miss | [] =>
    point ? { kind: 'point', id: point, of: question.id } : [],
  );
  return { choices, paragraph, misses, isScored: misses.length > 0, returning };
}

/**
 * Saves a filled template by its first picks, and makes cards of its missed blanks. The client makes the `id`, so a
 * repeat is safe, and can add the recalled words.
 */
export async function storeAttempt(userId: string, input: FilledTemplate, now: number): Promise<SaveResult> {
  const { questionId, level, seconds, recalled } = input;
  const question = questionById(questionId);
  if (!question) return { kind: 'no-such-question' };
  const { choices, paragraph, misses, isScored, returning } = judgedChoices(question, input);
  const missed = misses.flatMap(({ point }) => point ?? []);
  // A point that the design does not need is ticked, so that neither the plan nor a card asks for it.
  const ticked = countedPoints(question, level, missed).map((point) => question.points.indexOf(point));
  const score = isScored ? { ticked, mistakes: misses.length } : { ticked: [], mistakes: null };
  const blanks = { level, choices: queryOfChoices(choices), recalled };
  const attempt = { questionId, blanks, paragraph, seconds, ...score, interview: null, at: new Date(now) };
  return transact(userId, async (tx) => {
    const saved = (id: string): SaveResult => ({ kind: 'saved', id, questionId });
    const before = (await findAttempt(tx, questionId, input.id))?.blanks;
    if (before?.choices === blanks.choices && (!recalled || (before.recalled ?? recalled) === recalled)) {
      if (recalled) await updateAttempt(tx, input.id, { blanks: { ...before, recalled } });
      return saved(input.id);
    }
    if (await addAttempt(tx, { ...attempt, id: input.id })) {
      await bringMissedCards(tx, returning.map(questionCardId), input.id, now);
      return saved(input.id);
    }
    // Other words for a taken id, as from a second tab, get an attempt of their own.
    const id = createHash('sha256')
      .update(JSON.stringify([userId, input.id, blanks]))
      .digest('hex')
      .slice(0, 32);
    return recalled && (await addAttempt(tx, { ...attempt, id })) ? saved(id) : { kind: 'id-taken' };
  });
}

/** It had a mistake, or less than half of the points that counted. */
function isWeak({ questionId, ticked, mistakes, untaught }: ListedScore, level: Level): boolean {
  const question = questionById(questionId);
  const counted = question ? countedPoints(question, level, untaught) : [];
  const said = counted.filter((point) => ticked.some((at) => question?.points[at] === point));
  return (mistakes ?? 0) > 0 || said.length < counted.length / 2;
}

export function resultsOf(scores: readonly ListedScore[], level: Level): Readonly<Record<string, Tried>> {
  const found: Record<string, Tried> = {};
  for (const score of scores) {
    const { questionId, at, isMock, isSpoken } = score;
    const before = found[questionId];
    found[questionId] = {
      attempts: (before?.attempts ?? 0) + 1,
      last: at,
      help: isMock ? 'mock' : isSpoken ? 'words' : 'template',
      isWeak: isWeak(score, level),
    };
  }
  return found;
}

export async function resultsByQuestion(userId: string): Promise<Readonly<Record<string, Tried>>> {
  return resultsOf(await listScores(userId), await findDepth(userId));
}

type Ticks = { readonly id: string; readonly questionId: string; readonly ticked: readonly number[] };

/** Ticks can still wait in a browser. They replace the points of an answer, and lost points become cards. */
export function storeTicks(userId: string, { id, questionId, ticked }: Ticks, now: number): Promise<TickResult> {
  return transact(userId, async (tx) => {
    const before = await findAttempt(tx, questionId, id);
    if (!before || before.isSpoken) return { kind: 'no-such-attempt' };
    const points = questionById(questionId)?.points ?? [];
    const unticked = before.ticked.filter((at) => !ticked.includes(at)).flatMap((at) => points[at]?.id ?? []);
    await bringPointCards(tx, questionId, unticked, id, now);
    await updateAttempt(tx, id, { ticked: [...points.keys()].filter((at) => ticked.includes(at)) });
    return { kind: 'saved' };
  });
}
