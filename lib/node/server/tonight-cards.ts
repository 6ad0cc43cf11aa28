// The cards that a learner with a plan is asked tonight: those of the evening they have begun, or else those of the planned one.
import 'server-only';
import { allCards } from '#lib/node/content/cards.ts';
import type { LocalDay } from '#lib/study/day.ts';
import { isDue } from '#lib/study/queue.ts';
import { deckCards } from './deck.ts';
import { type DueCard, dueCount } from './due-cards.ts';
import { eveningNow, isOpen } from './evenings.ts';
import { planOf, settingsOf } from './plan.ts';

/** Ids in the order in which they are asked; null without a date, where the due cards count instead. */
async function cardsTonight(userId: string, now: number, today: LocalDay): Promise<readonly string[] | null> {
  const [settings, running] = await Promise.all([settingsOf(userId), eveningNow(userId, today)]);
  const step = running?.steps.find((step) => isOpen(step) && step.cardsLeft.length > 0);
  if (step) return step.cardsLeft;
  if (!settings?.interview || settings.interview < today.date) return null;
  if (running) return [];
  const { plan } = await planOf(userId, now, today);
  return plan.tonight.flatMap((step) => (step.kind === 'cards' ? [step.cards] : []))[0] ?? [];
}

/** Tonight's cards for a review; null when the plan has no cards to ask. */
export async function deckTonight(
  userId: string,
  now: number,
  today: LocalDay,
): Promise<readonly (DueCard & { readonly ahead?: boolean })[] | null> {
  const ids = await cardsTonight(userId, now, today);
  if (!ids || ids.length === 0) return null;
  const deck = new Map((await deckCards(userId, today)).map((item) => [item.card.id, item]));
  const course = new Map(allCards().map((card) => [card.id, card]));
  return ids.flatMap((id) => {
    const { card = course.get(id), memory = null, version = 0 } = deck.get(id) ?? {};
    if (!card) return [];
    const isAhead = memory !== null && !isDue(memory, today);
    return [{ card, memory, version, ...(isAhead ? { ahead: true } : {}) }];
  });
}

/** The number of cards waiting today, for the navigation. */
export async function waitingToday(userId: string, now: number, today: LocalDay): Promise<number> {
  return (await cardsTonight(userId, now, today))?.length ?? dueCount(userId, today);
}
