// A learner with a plan, the whole course and a deck of their own. Each own card has twenty made-up reviews.
import { randomUUID } from 'node:crypto';
import { ownPrefix } from '#lib/cards/card.ts';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { chance } from '#lib/seeded-random.ts';
import { dayMs } from '#lib/time.ts';
import { cardTables, type Tables } from '../../support/site/stored-learner.ts';
import { learnersAt } from '../review/learners.ts';

export const reviewsPerCard = 20;
/** Folding takes long, so the cards share this many histories. Their ids and dates change no cost that is measured. */
const histories = 100;

/** The learner forgets more than the standard parameters expect, so a fit is applied. */
function logOf(seed: number, now: number): readonly CardEvent[] {
  const draw = chance(seed);
  let at = now;
  const newestFirst = Array.from({ length: reviewsPerCard }, (): number => {
    at -= (1 + draw(20)) * dayMs;
    return at;
  });
  return newestFirst
    .toReversed()
    .map((time, seen) => ({ id: String(seen), seen, at: time, kind: 'grade', grade: draw(4) === 0 ? 1 : 3 }));
}

export function largeLearner(now: number, cards: number): Tables {
  const course = allCards();
  const base = learnersAt(now, course.length)['plan with a date']!;
  const shared = Array.from({ length: histories }, (_, seed) => cardTables([['', logOf(seed, now)]]));
  const OwnCard = Array.from({ length: cards }, (_, at) => {
    const { question, answer } = course[at % course.length]!;
    const guid = randomUUID();
    const createdAt = new Date(now - 500 * dayMs + at);
    const id = `${ownPrefix}${guid.replaceAll('-', '').slice(0, 20)}-0`;
    const text = { front: `${at}. ${question.replaceAll('{{', '')}`, back: answer, tags: `["topic-${at % 20}"]` };
    return { id, guid, gap: 0, ...text, createdAt, changedAt: createdAt };
  });
  const withOwn = (table: string): Tables[string] => [
    ...base[table]!,
    ...OwnCard.flatMap(({ id }, at) => shared[at % histories]![table]!.map((row) => ({ ...row, cardId: id }))),
  ];
  return { ...base, OwnCard, ReviewLog: withOwn('ReviewLog'), CardState: withOwn('CardState') };
}
