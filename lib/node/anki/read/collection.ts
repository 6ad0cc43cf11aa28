// Reads the notes of an Anki collection, each with the schedules of its cards.
import { leaveOut, maxReviews } from '#lib/cards/import.ts';
import { cardGaps, maxOwnCards } from '#lib/cards/own-card.ts';
import { allow } from './allowance.ts';
import { type Database, hasMoreRows, type Row, rowsOf } from './database.ts';
import { type FileNote, type FileSchedule, guidFor, type Losses, noteOrSkip, positionOf } from './file-note.ts';
import type { FindMedia } from './media.ts';
import { textOf } from './note-text.ts';
import { Refusal, tooManyCards } from './refusal.ts';
import { cardColumns, changeTime, isPast, type ReviewRow, reviewColumns, scheduleOf } from './schedule.ts';
import { type Settings, settingsOf } from './settings.ts';
import { withoutTags } from './template.ts';

type Context = { readonly settings: Settings; readonly find: FindMedia; readonly losses: Losses; readonly now: number };
type AnkiCard = { readonly position: number; readonly deck: string; readonly schedule: FileSchedule };

const noteColumns = {
  id: 'integer',
  guid: 'text',
  mid: 'integer',
  mod: 'integer',
  tags: 'text',
  flds: 'text',
} as const;
/** Our own export of a full deck also has the cards of the course. */
export const maxFileCards = maxOwnCards + 2000;
/** A card's whole log is folded at each review. */
const maxHistory = 1000;

function append<Value>(groups: Map<number, Value[]>, key: number, value: Value): void {
  if (groups.has(key)) groups.get(key)?.push(value);
  else groups.set(key, [value]);
}

/** Newest first. */
function reviewsByCard(db: Database, { losses, now }: Context): Map<number, ReviewRow[]> {
  const reviews = new Map<number, ReviewRow[]>();
  for (const review of rowsOf(db, 'revlog', reviewColumns, 'revlog.id DESC')) {
    allow('row');
    const later = reviews.get(review.cid) ?? [];
    if (!isPast(review.id, now) || later.at(-1)?.id === review.id)
      leaveOut(losses.omitted, 'Reviews with an impossible date', '');
    else if (later.length >= maxHistory)
      leaveOut(losses.omitted, `Reviews before a card’s last ${maxHistory.toLocaleString('en')}`, '');
    else append(reviews, review.cid, review);
  }
  return reviews;
}

function cardsByNote(db: Database, context: Context): Map<number, AnkiCard[]> {
  const { settings, now } = context;
  const [reviews, cards] = [reviewsByCard(db, context), new Map<number, AnkiCard[]>()];
  for (const card of rowsOf(db, 'cards', cardColumns, 'ord')) {
    const schedule = scheduleOf(card, reviews.get(card.id)?.toReversed() ?? [], settings, now);
    reviews.delete(card.id);
    allow('row');
    append(cards, card.nid, { position: card.ord, deck: settings.decks.get(card.odid || card.did) ?? '', schedule });
  }
  return cards;
}

/** All cards of a note with gaps share one text. Any other card has its own. */
function textsOf(row: Row<typeof noteColumns>, cards: readonly AnkiCard[], context: Context): readonly FileNote[] {
  const { settings, find, losses, now } = context;
  const [type, values] = [settings.types.get(row.mid), row.flds.split('\x1f', 1000)];
  const name = withoutTags(values[0]?.slice(0, 1000) ?? '')
    .replaceAll('&nbsp;', ' ')
    .trim();
  const origin = { name, length: row.flds.length };
  const read = (template: number, schedules: FileNote['schedules'], deck = ''): FileNote => ({
    ...textOf({ type, values, tags: row.tags, deck }, template, find),
    guid: guidFor(row.guid || String(row.id), template),
    changedAt: changeTime(row.mod, now),
    schedules,
  });
  if (!type?.isCloze) {
    return cards.flatMap(({ position, deck, schedule }) =>
      noteOrSkip(losses, origin, () => read(position, { 0: schedule }, deck)),
    );
  }
  const schedules = Object.fromEntries(cards.map(({ position, schedule }) => [position, schedule]));
  const [note] = noteOrSkip(losses, { ...origin, cards: cards.length }, () => read(0, schedules, cards[0]?.deck));
  if (!note) return [];
  const asked = cardGaps(note.front).map(positionOf);
  for (const { position } of cards) if (!asked.includes(position)) leaveOut(losses.skipped, 'No gap', name);
  return [note];
}

export function* readCollection(db: Database, find: FindMedia, losses: Losses, now: number): Generator<FileNote> {
  if (['cards', 'notes'].some((table) => hasMoreRows(db, table, maxFileCards))) throw new Refusal(tooManyCards);
  if (hasMoreRows(db, 'revlog', maxReviews)) {
    throw new Refusal(`This file has more than ${maxReviews.toLocaleString('en')} reviews. Export a smaller deck.`);
  }
  const context = { settings: settingsOf(db), find, losses, now };
  const cards = cardsByNote(db, context);
  for (const row of rowsOf(db, 'notes', noteColumns, 'notes.id')) {
    yield* textsOf(row, cards.get(row.id) ?? [], context);
    cards.delete(row.id);
  }
  for (const _ of [...cards.values()].flat()) leaveOut(losses.skipped, 'Its note is missing', '');
}
