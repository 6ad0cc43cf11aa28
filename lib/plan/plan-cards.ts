// The cards of a deck as the planner sees them.
import { isOwnId } from '#lib/cards/card.ts';
import { waitingMistakes } from '#lib/cards/schedule/mistake.ts';
import { type DeckEntry, importanceOf, type Priorities } from '#lib/cards/schedule/priority.ts';
import { isUntouched } from '#lib/cards/schedule/schedule.ts';
import { isBroughtToday, isWaiting, shareOf } from '#lib/cards/schedule/share.ts';
import type { Day } from '#lib/day.ts';
import type { Progress } from './types.ts';

/**
 * Of the own cards that wait, the planner gets only today's share, so that an imported deck does not become the plan.
 * The mistakes that wait come first, in the order in which they are to be asked.
 */
export function planCards(
  deck: readonly DeckEntry[],
  learner: Priorities & { readonly minutes: number },
  today: Day,
  lessonsOfPath: readonly string[],
): Progress['cards'] {
  const share = new Set(shareOf(deck, learner, learner.minutes, today).share);
  const waits = (entry: DeckEntry): boolean => isWaiting(entry, learner, today);
  const mistakes = new Set(waitingMistakes(deck, today));
  return [...new Set([...mistakes, ...deck])]
    .filter((entry) => !entry.aside && (!isOwnId(entry.card.id) || share.has(entry) || !waits(entry)))
    .map((entry) => ({
      id: entry.card.id,
      depth: entry.card.depth,
      memory: isUntouched(entry.memory) ? null : entry.memory,
      ...(entry.card.extraSeconds ? { extraSeconds: entry.card.extraSeconds } : {}),
      ...(entry.card.picture ? { picture: entry.card.picture } : {}),
      ...(isOwnId(entry.card.id) || !lessonsOfPath.includes(entry.card.lesson) ? { extra: true } : {}),
      importance: importanceOf(entry.card, learner),
      ...(mistakes.has(entry) ? { isMistake: true } : {}),
      ...(waits(entry) && isBroughtToday(entry, today) ? { first: true } : {}),
    }));
}
