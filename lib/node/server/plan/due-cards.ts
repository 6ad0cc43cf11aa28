// The cards that a learner is asked today: those of the evening they have begun, else those of their plan, else today's
// share of the deck. Every page that shows or counts them asks here.
import 'server-only';
import { type Card, isOwnId } from '#lib/cards/card.ts';
import { withEssentials } from '#lib/cards/review/essentials.ts';
import { reviewOfMore } from '#lib/cards/review/more.ts';
import { type NextCards, nextCardsOf } from '#lib/cards/review/next-cards.ts';
import { type Deck, dueStudy, type Study } from '#lib/cards/review/pick-study.ts';
import { type Learner, type Review, reviewOf } from '#lib/cards/schedule/review.ts';
import type { LocalDay } from '#lib/day.ts';
import { recallTable } from '#lib/node/course/cards.ts';
import { findOwnCards } from '#lib/node/store/own-cards.ts';
import { findStoppedAt } from '#lib/node/store/plans.ts';
import { isOpen } from '#lib/plan/evening-now.ts';
import { cardsIn } from '#lib/plan/types.ts';
import { readLessons, readSettings } from '../request/reads.ts';
import { sharedRead } from '../request/shared-read.ts';
import { type CandidateCard, type Candidates, loadCandidates } from './candidates.ts';
import { dayPlan, stepsLeft } from './day-plan.ts';
import { eveningNow } from './evenings.ts';

/** `tonight` has the cards of each open step. */
type Today = Candidates & { readonly learner: Learner; readonly tonight: readonly (readonly string[])[] };

async function findToday(userId: string, today: LocalDay): Promise<Today> {
  const settings = await readSettings(userId);
  const running = await eveningNow(userId, today);
  const next = running?.steps.find((step) => isOpen(step) && step.cardsLeft.length > 0);
  const step = next?.widened ?? next?.step;
  const begun = step && cardsIn([step]);
  const steps = settings && !running ? (await dayPlan(userId, today, settings)).tonight : [];
  const found = await loadCandidates(userId, today, settings, begun ?? cardsIn(steps));
  const isAsked = (id: string): boolean => found.entries.some(({ card, aside }) => card.id === id && !aside);
  const unbegun = steps.find((step) => step.kind === 'cards' && stepsLeft([step], found.entries, today).length > 0);
  const planned = {
    date: today.date,
    cards: (begun ?? cardsIn(unbegun ? [unbegun] : [])).filter(isAsked),
    since: (step?.kind === 'cards' ? step.since : undefined) ?? running?.startedAt ?? today.start,
    ...(running && { isBegun: true }),
    ...(settings?.interview && !settings.isStopped && { interview: settings.interview }),
    ...(settings?.isStopped && { isStopped: true, stoppedAt: await findStoppedAt(userId) }),
  };
  const tonight =
    running?.steps.filter(isOpen).map(({ cardsLeft }) => cardsLeft) ?? steps.map((step) => cardsIn([step]));
  return { ...found, tonight, learner: { ...found.learner, planned: settings || running ? planned : null } };
}

export const loadToday = sharedRead(findToday);

async function withTexts(userId: string, review: Review<CandidateCard>, inDeck: number): Promise<Deck> {
  const ownIds = review.cards.map(({ card }) => card.id).filter(isOwnId);
  const own = new Map((await findOwnCards(userId, ownIds)).map((card) => [card.id, card]));
  const cards = review.cards.flatMap(({ card: facts, memory, version, front, last, ahead, missedAt }) => {
    // Only own cards were read without their texts.
    const card = isOwnId(facts.id) ? own.get(facts.id) : (facts as Card);
    return card
      ? [{ card, memory, version, missedAt, ...(front && { front }), ...(last && { last }), ...(ahead && { ahead }) }]
      : [];
  });
  return { ...review, cards, inDeck };
}

async function findDeck(userId: string, today: LocalDay): Promise<Deck> {
  const { entries, learner, inDeck } = await loadToday(userId, today);
  return withTexts(userId, reviewOf(entries, learner, today), inDeck);
}

export const loadDeck = sharedRead(findDeck);

/** The cards that the learner takes beyond today's. */
export async function loadMore(userId: string, today: LocalDay, ids: readonly string[]): Promise<Deck> {
  const { learner } = await loadToday(userId, today);
  const { entries, inDeck } = await loadCandidates(userId, today, await readSettings(userId), ids);
  return withTexts(userId, reviewOfMore(entries, learner, today, ids), inDeck);
}

/** These cards, with the essentials if the learner is a newcomer. */
export async function withEssentialsOf(userId: string, study: Study, today: LocalDay): Promise<Study> {
  const { entries, learner } = await loadToday(userId, today);
  const hasRead = (await readLessons(userId)).size > 0;
  return withEssentials(study, recallTable(), { deck: entries, learner, hasRead, today });
}

/** `now` only decides whether a card that was just missed comes first. */
export async function loadNextCards(userId: string, today: LocalDay, now: number = Date.now()): Promise<NextCards> {
  const due = dueStudy(await loadDeck(userId, today), { kind: 'nothing' }, []);
  return nextCardsOf(await withEssentialsOf(userId, due, today), now, today);
}

/** The number of cards that `/review` will still ask now. Every screen that counts them shows this. */
export async function dueCount(userId: string, today: LocalDay): Promise<number> {
  return (await loadNextCards(userId, today)).left;
}
