// Merges the scheduler's parameters, own cards and logs, which must come in that order.
import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { isOwnId } from '#lib/cards/card.ts';
import { leaveOut, overLimit } from '#lib/cards/import.ts';
import { aboutCard } from '#lib/cards/note.ts';
import { cardGaps, maxOwnCards, nameOf } from '#lib/cards/own-card.ts';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import { type Fit, minReviews } from '#lib/cards/stats/fit.ts';
import { isCopy } from '#lib/node/anki/read/merge.ts';
import { type CardLog, maxCardEvents } from '#lib/node/data-file/parts.ts';
import { listCardRanges } from '#lib/node/store/card-states.ts';
import type { Owner } from '#lib/node/store/database.ts';
import { findWeights, saveFit } from '#lib/node/store/fits.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { countOwnCards, filterOwnIds, findTexts, type OwnCardRow, saveOwnRows } from '#lib/node/store/own-cards.ts';
import { findLogs, findLogsIn } from '#lib/node/store/review-log.ts';
import { countRows } from '#lib/node/store/whole-user/rows.ts';
import { deleteCards } from '../cards/card-deletion.ts';
import { type NewEvents, storeEvents } from '../cards/card-log.ts';
import { secondGuidOf } from '../cards/cards.ts';
import { settleTexts } from '../cards/import/two-texts.ts';
import { countChanges, type FileMerge, isWriting, type Merge } from './merge.ts';

/** A learner with enough reviews for a fit keeps their parameters, because the others were not tested on them. */
export async function mergeFit(owner: Owner, fit: Fit, merge: Merge): Promise<void> {
  merge.weights = fit.weights;
  const own = await findWeights(owner);
  if (isDeepStrictEqual(own, fit.weights)) return;
  if (own || (await countRows(owner, 'ReviewLog')) >= minReviews) {
    merge.omit('Personal parameters, since you have reviews here', '', []);
    return;
  }
  countChanges(merge, 'Fit', 1);
  if (!isWriting(owner)) return;
  await saveFit(owner, fit);
  for (const range of await listCardRanges(owner, minReviews)) {
    const logs = [...(await findLogsIn(owner, range))].map(([cardId, log]) => ({ cardId, log, added: [] }));
    await storeEvents(owner, logs);
  }
}

/** Those of the ids that name own cards of this learner. In a preview, also the cards that it would have added. */
export async function ownCardsAmong(owner: Owner, ids: readonly string[], merge: Merge): Promise<ReadonlySet<string>> {
  const own = ids.filter(isOwnId);
  return new Set([
    ...(await filterOwnIds(owner, own)),
    ...own.filter((id) => !isWriting(owner) && merge.cards.has(id)),
  ]);
}

type Text = readonly [OwnCardRow, ...OwnCardRow[]];

function byText(rows: readonly OwnCardRow[]): ReadonlyMap<string, Text> {
  const texts = new Map<string, Text>();
  for (const row of rows) texts.set(row.guid, [row, ...(texts.get(row.guid) ?? [])]);
  return texts;
}

type Words = Omit<OwnCardRow, 'id' | 'guid' | 'gap' | 'createdAt' | 'changedAt'>;

const wordsOf = ({ front, back, tags, lesson }: OwnCardRow): Words => ({ front, back, tags, lesson });

/** The cards of either side that `text` still has. Rows that do not change stay the same objects. */
function withText(text: OwnCardRow, here: Text, incoming: Text): readonly OwnCardRow[] {
  const gaps = cardGaps(text.front);
  const added = incoming.filter(({ id }) => !here.some((row) => row.id === id));
  return [...here, ...added]
    .filter(({ gap }) => gaps.includes(gap))
    .map((row) =>
      text === here[0] && here.includes(row) ? row : { ...row, ...wordsOf(text), changedAt: text.changedAt },
    );
}

/** Merges the own cards of a file. `rows` has all cards of each text. */
export async function mergeTexts(owner: Owner, rows: readonly OwnCardRow[], merge: FileMerge): Promise<void> {
  const texts = byText(rows);
  const found = await findTexts(owner, [...texts.keys()]);
  const stored = byText(found);
  const differing = found.filter((row) => !isDeepStrictEqual(wordsOf(row), wordsOf(texts.get(row.guid)![0])));
  const ids = differing.map(({ id }) => id);
  const facts = {
    ...merge,
    logs: await findLogs(owner, ids),
    notes: await findNotes(owner, ids.map(aboutCard)),
    taken: new Set([...rows, ...(await findTexts(owner, differing.map(secondGuidOf)))].map(({ guid }) => guid)),
  };
  function mergedText(here: Text, incoming: Text, room: number): readonly OwnCardRow[] {
    if (!differing.includes(here[0])) return withText(here[0], here, incoming);
    const isFileNewer = incoming[0].changedAt > here[0].changedAt;
    const { takesFile, second } = settleTexts(here, incoming, { ...facts, isFileNewer, room });
    return [...withText(takesFile ? incoming[0] : here[0], here, incoming), ...second];
  }
  const unstored = isWriting(owner) ? 0 : (merge.changes.OwnCard ?? 0);
  let room = maxOwnCards - unstored - (await countOwnCards(owner));
  const saved: OwnCardRow[] = [];
  const removed: string[] = [];
  for (const [guid, incoming] of texts) {
    const here = stored.get(guid);
    const before = here ?? [];
    const after = here ? mergedText(here, incoming, room) : incoming;
    const growth = after.length - before.length;
    if (growth > Math.max(0, room)) {
      for (const row of after) leaveOut(merge.report.skipped, overLimit(maxOwnCards, 'cards'), nameOf(row));
      continue;
    }
    room -= growth;
    countChanges(merge, 'OwnCard', growth);
    for (const row of after) {
      const old = before.find(({ id }) => id === row.id);
      merge.cards.set(row.id, old === row ? 'unchanged' : old ? 'updated' : 'added');
      if (old !== row) saved.push(row);
    }
    removed.push(...before.flatMap(({ id }) => (after.some((row) => row.id === id) ? [] : id)));
  }
  if (!isWriting(owner)) return;
  await deleteCards(owner, removed);
  await saveOwnRows(owner, saved);
}

const keyOf = (event: CardEvent): string =>
  `${event.kind} ${event.at} ${event.seen} ${'grade' in event && event.grade}`;

/** Events are told apart by what they say, since an import gives them new ids. */
function newEvents(events: readonly CardEvent[], log: readonly CardEvent[]): readonly CardEvent[] {
  const known = new Map(log.map((event) => [keyOf(event), event]));
  const twins = new Map(
    events.map((event) => [event.id, known.get(keyOf(event)) ?? log.find((other) => isCopy(event, other))]),
  );
  return events
    .filter(({ id }) => !twins.get(id))
    .map((event) =>
      event.kind === 'undo' ? { ...event, undoes: twins.get(event.undoes)?.id ?? event.undoes } : event,
    );
}

/** A memory that already covers the whole log stays as it is: folding takes long, and could move its due date. */
export async function mergeLogs(owner: Owner, incoming: readonly CardLog[], merge: Merge): Promise<void> {
  const ids = incoming.map(({ cardId }) => cardId);
  const logs = await findLogs(owner, ids);
  const own = await ownCardsAmong(owner, ids, merge);
  const hasSameWeights = isDeepStrictEqual(await findWeights(owner), merge.weights);
  const changes: NewEvents[] = [];
  for (const { cardId, events, memory } of incoming) {
    const log = logs.get(cardId) ?? [];
    const added = newEvents(events, log);
    const length = log.length + added.length;
    if (isOwnId(cardId) && !own.has(cardId)) merge.omit('History of a card that is not here', '', []);
    else if (added.length === 0) merge.cards.set(cardId, merge.cards.get(cardId) ?? 'unchanged');
    else if (merge.hasQuotas && length > maxCardEvents) {
      merge.omit(overLimit(maxCardEvents, 'reviews of one card'), '', []);
    } else {
      const isNew = isOwnId(cardId) ? merge.cards.get(cardId) === 'added' : log.length === 0;
      merge.cards.set(cardId, isNew ? 'added' : 'updated');
      countChanges(merge, 'ReviewLog', added.filter(({ kind }) => kind === 'grade').length);
      changes.push({ cardId, log, added, memory: hasSameWeights && length === events.length ? memory : null });
    }
  }
  if (isWriting(owner)) await storeEvents(owner, changes);
}
