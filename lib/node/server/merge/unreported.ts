// Merges for a guest, who sees no report. Words that a rule cannot keep in their place become an own card, which the
// learner meets in the deck and in reviews.
import 'server-only';
import { maxSide } from '#lib/cards/own-card.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { findTexts, saveOwnRows } from '#lib/node/store/own-cards.ts';
import { ownCardId, secondGuidOf } from '../cards/cards.ts';
import { type Merge, newMerge } from './merge.ts';

/** Cuts between characters, some of which have the length 2. */
const sidesOf = (text: string): readonly string[] =>
  text.length <= maxSide ? [text] : text.match(new RegExp(`.{1,${maxSide / 2}}`, 'gsu'))!;

async function saveAsCard(account: Transaction, front: string, back: string, after = ''): Promise<void> {
  const guid = secondGuidOf({ guid: after, front, back });
  const [here] = await findTexts(account, [guid]);
  if (here) return here.back === back ? undefined : saveAsCard(account, front, back, guid);
  const now = new Date();
  const text = { guid, front, back, tags: '[]', lesson: null, createdAt: now, changedAt: now };
  await saveOwnRows(account, [{ ...text, id: ownCardId(guid, 0), gap: 0 }]);
}

export async function mergeUnreported(account: Transaction, work: (merge: Merge) => Promise<void>): Promise<void> {
  const cards: (readonly [front: string, back: string])[] = [];
  await work(
    newMerge(false, (why, name, words) => {
      // Braces could make a gap.
      const front = `Kept from your other device. ${why}: ${name.replace(/[{}]/g, '')}`;
      for (const back of words.filter((text) => text.trim()).flatMap(sidesOf)) cards.push([front, back]);
    }),
  );
  for (const [front, back] of cards) await saveAsCard(account, front, back);
}
