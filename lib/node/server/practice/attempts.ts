// Saves answers that were built with the template, and sums up a learner's attempts.
import 'server-only';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { addAttempt, findAttempt, type ListedScore, listScores, updateAttempt } from '#lib/node/store/attempts.ts';
import { transact } from '#lib/node/store/database.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import type { Tried } from '#lib/practice/interview/help.ts';
import { countedPoints } from '#lib/practice/interview/score.ts';
import { isAbove, type Level } from '#lib/practice/rubric.ts';
import { queryOfChoices } from '#lib/practice/template/address.ts';
import { blanksOf, choicesIn } from '#lib/practice/template/blanks.ts';
import { paragraphOf } from '#lib/practice/template/paragraph.ts';
import type { TemplateChoices } from '#lib/practice/template/template.ts';
import { verdictOfBlanks } from '#lib/practice/template/verdict.ts';
import { untaughtPoints } from '../plan/taught.ts';
import { bringPointCards } from './point-cards.ts';

type SaveResult =
  | { readonly kind: 'saved'; readonly id: string; readonly questionId: string }
  | { readonly kind: 'no-such-question' }
  /** This id belongs to another answer, which stays as it is. */
  | { readonly kind: 'id-taken' };

type TickResult = { readonly kind: 'saved' } | { readonly kind: 'no-such-attempt' };

/** A learner's results at one question. `best` counts the points of their level; null until there is one. */
export type PracticeResult = Tried & { readonly best: number | null };

type FilledTemplate = { id: string; questionId: string; level: Level; choices: TemplateChoices; seconds: number };

/** Saves a filled template, and makes cards of its missed points. The client makes the `id`, so a repeat is safe. */
export async function storeAttempt(userId: string, input: FilledTemplate, now: number): Promise<SaveResult> {
  const { id, questionId, level, choices, seconds } = input;
  const question = questionById(questionId);
  if (!question) return { kind: 'no-such-question' };
  const template = templateOf(question, level);
  const blanks = blanksOf(template, choices);
  const { missed, flawed } = verdictOfBlanks(blanks);
  // A point that the design does not need is ticked, so that neither the plan nor a card asks for it.
  const ticked = countedPoints(question, level, missed).map((point) => question.points.indexOf(point));
  const attempt = {
    id,
    questionId,
    blanks: { level, choices: queryOfChoices(choicesIn(blanks)) },
    paragraph: paragraphOf(template, blanks),
    seconds,
    ticked,
    mistakes: flawed.length,
    interview: null,
    at: new Date(now),
  };
  const untaught = (await untaughtPoints(userId)).get(questionId) ?? [];
  const forgotten = missed.filter((point) => !untaught.includes(point));
  return transact(userId, async (tx) => {
    if (!(await addAttempt(tx, attempt))) return { kind: 'id-taken' };
    await bringPointCards(tx, questionId, forgotten, id, now);
    return { kind: 'saved', id, questionId };
  });
}

/** It had a mistake, or less than half of the points that counted. */
function isWeak({ questionId, ticked, mistakes, untaught }: ListedScore, level: Level): boolean {
  const question = questionById(questionId);
  const counted = question ? countedPoints(question, level, untaught) : [];
  const said = counted.filter((point) => ticked.some((at) => question?.points[at] === point));
  return (mistakes ?? 0) > 0 || said.length < counted.length / 2;
}

export function resultsOf(scores: readonly ListedScore[], level: Level): Readonly<Record<string, PracticeResult>> {
  const found: Record<string, PracticeResult> = {};
  for (const score of scores) {
    const { questionId, ticked, at, isMock, isSpoken } = score;
    const points = questionById(questionId)?.points ?? [];
    const own = points.filter((point, place) => ticked.includes(place) && !isAbove(point.level, level));
    const before = found[questionId];
    found[questionId] = {
      attempts: (before?.attempts ?? 0) + 1,
      best: Math.max(before?.best ?? 0, own.length) || null,
      last: at,
      help: isMock ? 'mock' : isSpoken ? 'words' : 'template',
      isWeak: isWeak(score, level),
    };
  }
  return found;
}

export async function resultsByQuestion(userId: string): Promise<Readonly<Record<string, PracticeResult>>> {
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
