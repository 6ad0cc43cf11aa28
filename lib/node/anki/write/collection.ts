// A learner's deck as the rows of an Anki collection: a note for each text, a card for each gap, a review for each
// grade and miss that counts.
import { createHash } from 'node:crypto';
import type { Card } from '#lib/cards/card.ts';
import { type CardEvent, type HistoryStep, historyOf, withLapsesAsAgain } from '#lib/cards/schedule/fold.ts';
import type { Memory, Weights } from '#lib/cards/schedule/schedule.ts';
import type { LocalDay } from '#lib/day.ts';
import { type Group, groupBy } from '#lib/lists.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { dayMs } from '#lib/time.ts';
import { fieldsOf, isCloze, tagsOf } from './fields.ts';
import { queues, reviewColumns, scheduleColumns } from './schedule.ts';
import { ids, seconds, settingsRow } from './settings.ts';
import { type CollectionRow, newCollection } from './tables.ts';

export type ExportedCard = {
  readonly card: Card;
  /** Anki recognises a note by this. The gaps of one text share it. */
  readonly guid: string;
  readonly note: string | undefined;
  /** When the text or the note last changed. Anki replaces its copy only by a newer one. */
  readonly changedAt: number;
  readonly memory: Memory | null;
  readonly aside: boolean;
};

/** They come a few at a time, because all logs together may be very large. */
export type LogStream = AsyncIterable<readonly [cardId: string, log: readonly CardEvent[]]>;

type Siblings = Group<ExportedCard>;
type TakeId = (wanted: number) => number;

const sha1 = (text: string): Buffer => createHash('sha1').update(text).digest();
const ordOf = ({ own }: Card): number => Math.max(0, (own?.gap ?? 0) - 1);

/** The same in every export. Anki reads an id as a time and replaces one from the future, so it lies in 2025. */
const idFor = (name: string): number => Date.UTC(2025, 0) + (sha1(name).readUIntBE(0, 6) % (365 * dayMs));

/** Hands out each id once: the wanted one, or the next that is free. */
function uniqueIds(): TakeId {
  const searchFrom = new Map<number, number>();
  return (wanted) => {
    let id = wanted;
    while (searchFrom.has(id)) id = searchFrom.get(id)!;
    searchFrom.set(wanted, id + 1).set(id, id + 1);
    return id;
  };
}

function noteColumns(siblings: Siblings): CollectionRow<'notes'> {
  const [{ card, guid }] = siblings;
  const notes = Object.fromEntries(siblings.flatMap((one) => (one.note ? [[ordOf(one.card), one.note]] : [])));
  return {
    guid,
    mid: isCloze(card) ? ids.cloze : ids.basic,
    mod: seconds(Math.max(...siblings.map(({ changedAt }) => changedAt))),
    tags: tagsOf(card),
    flds: fieldsOf(card, notes).join('\x1f'),
    // Anki computes these two again when it imports.
    sfld: card.question,
    csum: sha1(card.question).readUInt32BE(),
  };
}

function cardColumns({ card, memory, aside }: ExportedCard, position: number, today: LocalDay): CollectionRow<'cards'> {
  const row = { did: ids.deck, ord: ordOf(card), ...scheduleColumns(memory, position, today) };
  return aside ? { ...row, queue: queues.suspended } : row;
}

/** A review's id is its time. */
function reviewRows(history: readonly HistoryStep[], cid: number, takeId: TakeId): CollectionRow<'revlog'>[] {
  return withLapsesAsAgain(history).flatMap((step) =>
    step.event.kind === 'grade'
      ? [{ id: takeId(step.event.at), cid, ease: step.event.grade, ...reviewColumns(step) }]
      : [],
  );
}

export async function writeCollection(
  deck: readonly ExportedCard[],
  logs: LogStream,
  weights: Weights,
  today: LocalDay,
): Promise<Uint8Array> {
  const file = newCollection();
  file.add({ col: [settingsRow(today, weights)] });
  const ankiIds = new Map<string, number>();
  const noteId = uniqueIds();
  const cardId = uniqueIds();
  const reviewId = uniqueIds();
  for await (const [at, siblings] of givingWay([...groupBy(deck, ({ guid }) => guid).values()].entries())) {
    const nid = noteId(idFor(siblings[0].guid));
    file.add({ notes: [{ id: nid, ...noteColumns(siblings) }] });
    for (const one of siblings) {
      const id = cardId(nid + ordOf(one.card));
      file.add({ cards: [{ id, nid, ...cardColumns(one, at + 1, today) }] });
      ankiIds.set(one.card.id, id);
    }
  }
  for await (const [id, log] of givingWay(logs)) {
    const cid = ankiIds.get(id);
    if (cid) file.add({ revlog: reviewRows(historyOf(id, log, weights), cid, reviewId) });
  }
  return file.finish();
}
