import 'server-only';
import { countOwnCards } from '#lib/node/store/own-cards.ts';
import { courseDeck } from '../plan/candidates.ts';

/** Kept out of deck.ts, so that the build does not compile Anki's writer for a page too. */
export const countExportedCards = async (userId: string): Promise<number> =>
  (await countOwnCards(userId)) + (await courseDeck(userId, [])).length;
