// Reads the notes of an Anki collection, each with the schedules of its cards.
import { leaveOut, maxReviews } from '#lib/cards/import.ts';
import { cardGaps, maxOwnCards } from '#lib/cards/own-card.ts';
import { allow } from '#lib/node/reading/cpu-budget.ts';
import { Refusal, tooManyCards } from '#lib/node/reading/refusal.ts';
import { type AnkiDatabase, type AnkiRow, hasMoreRows, rowFinder, rowsOf } from './database.ts';
import {
  type FileNote,
  type FileReading,
  type FileSchedule,
  guidFor,
  numberedGuid,
  positionOf,
  textCounter,
} from './file-note.ts';
import { noteOrSkip } from './note-or-skip.ts';
import { textOf } from './note-text.ts';
import {
  cardColumns,
  changeTime,
  isPast,
  newPositionOf,
  type ReviewRow,
  reviewColumns,
  scheduleOf,
} from './schedule.ts';
import { type CollectionSettings, settingsOf } from './settings.ts';
import { withoutTags } from './template.ts';

type Context = FileReading & { readonly settings: CollectionSettings };
type AnkiCard = {
  readonly position: number;
  readonly deck: string;
  readonly place: number;
  readonly schedule: FileSchedule;
};
/** All cards of a note with gaps share one text. Any other card has its own. */
type Text = {
  readonly rowid: number;
  readonly guid: string;
  readonly cards: readonly AnkiCard[];
  readonly place: number;
};

const keyColumns = { rowid: 'integer', id: 'integer', guid: 'text', mid: 'integer' } as const;
const noteColumns = { mid: 'integer', mod: 'integer', tags: 'text', flds: 'text' } as const;
/** Our own export of a full deck also has the cards of the course. */
export const maxFileCards = maxOwnCards + 2000;
/** A card's whole log is folded at each review. */
const maxHistory = 1000;

function append<Value>(groups: Map<number, Value[]>, key: number, value: Value): void {
  if (groups.has(key)) groups.get(key)?.push(value);
  else groups.set(key, [value]);
}

/** Newest first. */
function reviewsByCard(db: AnkiDatabase, { losses, now }: Context): Map<number, ReviewRow[]> {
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

function cardsByNote(db: AnkiDatabase, context: Context): Map<number, AnkiCard[]> {
  const { settings, now } = context;
  const reviews = reviewsByCard(db, context);
  const cards = new Map<number, AnkiCard[]>();
  for (const card of rowsOf(db, 'cards', cardColumns, 'ord')) {
    const schedule = scheduleOf(card, reviews.get(card.id)?.toReversed() ?? [], settings, now);
    reviews.delete(card.id);
    allow('row');
    const deck = settings.decks.get(card.odid || card.did) ?? '';
    append(cards, card.nid, { position: card.ord, deck, place: newPositionOf(card), schedule });
  }
  return cards;
}

/** In the order in which Anki would ask the new cards. Like Anki, this takes both of two notes that share a guid. */
function textsIn(db: AnkiDatabase, context: Context): readonly Text[] {
  const cardsOf = cardsByNote(db, context);
  const count = textCounter();
  const texts = [...rowsOf(db, 'notes', keyColumns, 'notes.id')].flatMap(({ rowid, id, mid, ...note }) => {
    const guid = numberedGuid(note.guid || String(id), count(note.guid || String(id), String(id)));
    const all = cardsOf.get(id) ?? [];
    cardsOf.delete(id);
    const groups = context.settings.types.get(mid)?.isCloze ? [all] : all.map((card) => [card]);
    return groups.map((cards) => ({ rowid, guid, cards, place: cards.find(({ place }) => place > 0)?.place ?? 0 }));
  });
  for (const _ of [...cardsOf.values()].flat()) leaveOut(context.losses.skipped, 'Its note is missing', '');
  return texts.sort((one, other) => one.place - other.place);
}

function noteOf(row: AnkiRow<typeof noteColumns>, { guid, cards }: Text, context: Context): readonly FileNote[] {
  const { settings, losses, now } = context;
  const type = settings.types.get(row.mid);
  const values = row.flds.split('\x1f', 1000);
  const name = withoutTags(values[0]?.slice(0, 1000) ?? '')
    .replaceAll('&nbsp;', ' ')
    .trim();
  const template = type?.isCloze ? 0 : (cards[0]?.position ?? 0);
  const [note] = noteOrSkip(losses, { name, length: row.flds.length, cards: cards.length }, () => ({
    ...textOf({ type, values, tags: row.tags, deck: cards[0]?.deck ?? '' }, template, context),
    guid: guidFor(guid, template),
    changedAt: changeTime(row.mod, now),
    schedules: Object.fromEntries(cards.map(({ position, schedule }) => [position - template, schedule])),
  }));
  if (!note || !type?.isCloze) return note ? [note] : [];
  const asked = cardGaps(note.front).map(positionOf);
  for (const { position } of cards) if (!asked.includes(position)) leaveOut(losses.skipped, 'No gap', name);
  return [note];
}

export function* readCollection(db: AnkiDatabase, reading: FileReading): Generator<FileNote> {
  if (['cards', 'notes'].some((table) => hasMoreRows(db, table, maxFileCards))) throw new Refusal(tooManyCards);
  if (hasMoreRows(db, 'revlog', maxReviews)) {
    throw new Refusal(`This file has more than ${maxReviews.toLocaleString('en')} reviews. Export a smaller deck.`);
  }
  const context = { ...reading, settings: settingsOf(db) };
  const rowAt = rowFinder(db, 'notes', noteColumns);
  for (const text of textsIn(db, context)) yield* noteOf(rowAt(text.rowid), text, context);
}
