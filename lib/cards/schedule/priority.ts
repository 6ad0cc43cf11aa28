// Which cards matter most when an evening has no time for all of them.
import type { Day } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { type Card, type Depth, isOwnId } from '../card.ts';
import { isBeyond } from '../depth.ts';
import { type Memory, retrievability } from './schedule.ts';

/** What the choice of tonight's cards needs to know about one card. Times before today may be left out. */
export type DeckEntry = {
  readonly card: Pick<
    Card,
    'id' | 'lesson' | 'depth' | 'core' | 'practice' | 'siblingKey' | 'extraSeconds' | 'picture'
  >;
  readonly memory: Memory | null;
  readonly aside?: boolean | undefined;
  /** The time of its first grade. */
  readonly begunAt?: number | undefined;
  /** When the learner last made, kept or missed it. */
  readonly broughtAt?: number | undefined;
  /** When it was last missed, on any day, while that mistake is open. Set by `withMistake`. */
  readonly missedAt?: number | undefined;
  /** The time of a last review that was imported, and so took none of the evening. */
  readonly importedReview?: number | undefined;
};

export type Priorities = {
  readonly level: Depth;
  /** The slugs of the lessons that every learner reads. */
  readonly path: readonly string[];
};

/** 1 for an ordinary card of the path, and for one of the learner's own. */
export function importanceOf({ id, lesson, depth, core, practice }: DeckEntry['card'], learner: Priorities): number {
  if (isOwnId(id)) return 1;
  const isAsked = practice !== undefined || learner.path.includes(lesson);
  return (isAsked ? 1 : 0.4) * (core || practice ? 1.5 : 1) * (isBeyond(depth, learner.level) ? 0.4 : 1);
}

const urgencyPerDayLate = 0.003;
/** Without a limit, a deck that lay unused for years would push out the cards that were relearned yesterday. */
const maxDaysLate = 30;

/** The risk of forgetting it within a week, plus a little for each day waited. The same all day, so the order holds. */
export function urgencyOf(memory: Memory, today: Day): number {
  const daysLate = Math.min(maxDaysLate, (today.end - memory.due) / dayMs);
  return 1 - retrievability(memory, memory.due + (daysLate + 7) * dayMs) + urgencyPerDayLate * daysLate;
}

/** Equal scores keep their order. */
export function highestFirst<T>(items: readonly T[], scoreOf: (item: T) => number): readonly T[] {
  return items
    .map((item) => ({ item, score: scoreOf(item) }))
    .sort((one, two) => two.score - one.score)
    .map(({ item }) => item);
}

/** When both want more time than there is, one card in three is the learner's own and two are the course's. */
export const ownEvery = 3;

export function inTurns<T>(items: readonly T[], idOf: (item: T) => string): readonly T[] {
  let own = 0;
  let course = 0;
  return highestFirst(items, (item) => (isOwnId(idOf(item)) ? -++own * (ownEvery - 1) - 0.5 : -++course));
}
