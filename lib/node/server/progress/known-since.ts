// What a learner's cards show beyond their last grade. Knowing an answer on the day that it was read proves nothing.
import 'server-only';
import { questionCardId } from '#lib/cards/miss.ts';
import { type CardEvent, effectiveEvents } from '#lib/cards/schedule/fold.ts';
import { missedAfter } from '#lib/cards/schedule/mistake.ts';
import { type Day, dateAt, type LocalDay } from '#lib/day.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import type { Attempt } from '#lib/node/store/attempts.ts';
import { findLogs, findLogsWithMisses } from '#lib/node/store/review-log.ts';
import { storedChoicesIn } from '#lib/practice/template/address.ts';
import { missedBlanksIn } from '#lib/practice/template/missed-blank.ts';
import { fillingOf } from '#lib/practice/template/template.ts';
import { readEvenings, readLessons } from '../request/reads.ts';

/** The rule that closes a mistake: right on a later day than `since`, and than any miss after it. */
function isKnownSince(cardId: string, log: readonly CardEvent[], since: number, today: Day): boolean {
  const later = effectiveEvents(log).filter(({ at }) => at >= since);
  return later.reduce<number | undefined>((at, event) => missedAfter(cardId, at, event, today), since) === undefined;
}

const pointCardsOf = ({ questionId }: Attempt): readonly (readonly [point: string, card: string])[] =>
  (questionById(questionId)?.points ?? []).map(({ id }) => [id, questionCardId({ kind: 'point', id, of: questionId })]);

/** The card of each blank that a template missed, with the point that its pick failed. */
function blankCardsOf({ questionId, isSpoken, blanks }: Attempt): ReturnType<typeof pointCardsOf> {
  const question = questionById(questionId);
  if (isSpoken || !question) return [];
  const filling = fillingOf(templateOf(question, 'staff'), storedChoicesIn(blanks));
  return missedBlanksIn(questionId, filling).map(({ miss, pick }) => [pick.point ?? '', questionCardId(miss)]);
}

/** By attempt, the ids of the points that have since returned as a question, and were right on a later day. */
export async function loadPointsPutRight(
  userId: string,
  attempts: readonly Attempt[],
  today: Day,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const logs = await findLogsWithMisses(
    userId,
    attempts.flatMap((attempt) => [...pointCardsOf(attempt), ...blankCardsOf(attempt)]).map(([, card]) => card),
  );
  function putRightAfter(attempt: Attempt): readonly string[] {
    const isKnown = (card: string): boolean => isKnownSince(card, logs.get(card) ?? [], attempt.at.getTime(), today);
    // In earlier releases a missed blank returned as its point, so its own card has no log.
    const blanks = blankCardsOf(attempt).filter(([, card]) => logs.get(card)?.length);
    return pointCardsOf(attempt).flatMap(([point, card]) => {
      const ofBlanks = blanks.flatMap(([failed, blankCard]) => (failed === point ? blankCard : []));
      return (ofBlanks.length > 0 ? ofBlanks : [card]).every(isKnown) ? point : [];
    });
  }
  return new Map(attempts.map((attempt) => [attempt.id, putRightAfter(attempt)]));
}

/**
 * Those of the `known` cards that came from memory since they were last missed. That rules out a grade on the card's
 * first day, on the day of a miss, and on a day when its lesson was read.
 */
export async function loadRecalledCards(
  userId: string,
  known: readonly string[],
  { zone }: LocalDay,
): Promise<ReadonlySet<string>> {
  const [logs, evenings, lessons] = await Promise.all([
    findLogs(userId, known),
    readEvenings(userId),
    readLessons(userId),
  ]);

  function readingDatesOf(slug: string): readonly string[] {
    const mark = lessons.get(slug);
    const dealt = evenings.filter(({ steps }) => steps.some((step) => step.kind === 'lesson' && step.slug === slug));
    return [...dealt.map(({ date }) => date), ...(mark ? [dateAt(mark.at, zone)] : [])];
  }

  function isRecalled(id: string): boolean {
    const tries = effectiveEvents(logs.get(id) ?? []).filter(({ kind }) => kind === 'grade' || kind === 'miss');
    const lastMiss = tries.findLastIndex((event) => event.kind !== 'grade' || event.grade === 1);
    const [shownOn, ...knownOn] = tries.slice(Math.max(0, lastMiss)).map(({ at }) => dateAt(at, zone));
    const readOn = readingDatesOf(cardById(id)?.lesson ?? '');
    return knownOn.some((date) => date !== shownOn && !readOn.includes(date));
  }

  return new Set(known.filter(isRecalled));
}
