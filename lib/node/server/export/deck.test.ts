import { randomUUID } from 'node:crypto';
import { strFromU8, unzipSync } from 'fflate';
import { FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { allCards } from '#lib/node/course/cards.ts';
import { deckCards } from '../cards/deck.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { exported, now, picture, select, studiedLearner, today } from './export.fixture.ts';

let site: Site;
let learner: string;
let file: Buffer;
beforeAll(async () => {
  site = await openSite();
  learner = await studiedLearner(site);
  file = await exported(learner);
});
afterAll(() => site.close());

const cardsOfNote = (guid: string): ReturnType<typeof select> =>
  select(file, `SELECT c.* FROM cards c JOIN notes n ON n.id = nid WHERE guid = '${guid}' ORDER BY ord`);

const grade = (userId: string, cardId: string, at: number): Promise<unknown> =>
  appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 4 }, at);

test('the package has every card of the deck, one note for all gaps of a text, and the media', async () => {
  expect(select(file, 'SELECT id FROM cards')).toHaveLength((await deckCards(learner, today)).length);
  expect(cardsOfNote('gaps').map(({ ord }) => ord)).toEqual([0, 2]);
  expect(select(file, "SELECT tags FROM notes WHERE guid = 'code'")).toEqual([{ tags: ' locks lesson::fencing ' }]);
  const entries = unzipSync(file);
  expect(JSON.parse(strFromU8(entries.media!))).toEqual({ 0: picture.name });
  expect(Buffer.from(entries[0]!)).toEqual(picture.bytes);
});

test('a card that is set aside is suspended, with its memory and without its undone grade', async () => {
  const card = cardsOfNote('fencepost:fencing-who-checks')[0]!;
  const state = await site.db.cardState.findFirstOrThrow({ where: { userId: learner, aside: true } });
  expect(card).toMatchObject({ type: 2, queue: -1, reps: 3, lapses: 0, ivl: state.scheduledDays });
  const lrt = Math.floor(Number(state.lastReview) / 1000);
  expect(JSON.parse(String(card.data))).toMatchObject({ s: state.stability, d: state.difficulty, decay: 0.1542, lrt });
  expect(select(file, `SELECT ease, type, lastIvl, ivl FROM revlog WHERE cid = ${card.id}`)).toEqual([
    { ease: 3, type: 0, lastIvl: 0, ivl: -600 },
    { ease: 3, type: 0, lastIvl: -600, ivl: 2 },
    { ease: 3, type: 1, lastIvl: 2, ivl: state.scheduledDays },
  ]);
});

test.each(['notes', 'cards', 'revlog'])('%s has only whole numbers, and no id in the future', (table) => {
  const rows = select(file, `SELECT * FROM ${table}`);
  expect(rows.length).toBeGreaterThan(30);
  expect(rows.flatMap(Object.values).filter((value) => typeof value === 'number' && value % 1 !== 0)).toEqual([]);
  expect(rows.filter(({ id }) => Number(id) > now)).toEqual([]);
});

test('the settings have each field without which Anki refuses a file', () => {
  const col = select(file, 'SELECT * FROM col')[0]!;
  const all = (column: string): Record<string, object[]>[] => Object.values(JSON.parse(String(col[column])));
  const required: readonly (readonly [readonly object[], string])[] = [
    [all('models'), 'id name type mod usn sortf did tmpls flds css'],
    [all('models').flatMap(({ flds }) => flds!), 'name ord sticky rtl font size'],
    [all('models').flatMap(({ tmpls }) => tmpls!), 'name ord qfmt'],
    [all('decks'), 'id name usn collapsed dyn conf lrnToday revToday newToday timeToday'],
    [all('dconf'), 'id mod name usn maxTaken autoplay timer new rev lapse'],
  ];
  for (const [objects, names] of required) {
    expect(objects.length).toBeGreaterThan(1);
    for (const object of objects) expect(Object.keys(object)).toEqual(expect.arrayContaining(names.split(' ')));
  }
  expect(JSON.parse(String(col.conf))).toMatchObject({ schedVer: 2, rollover: 4, creationOffset: -120 });
});

test('a later export has the same ids and note types, so Anki adds only what is new', async () => {
  await grade(learner, 'leases-crash', now);
  const later = await exported(learner);
  for (const part of ['* FROM notes', 'id, nid FROM cards', '* FROM revlog', 'models FROM col']) {
    expect(select(later, `SELECT ${part}`)).toEqual(expect.arrayContaining(select(file, `SELECT ${part}`)));
  }
});

test('grades of the same millisecond all count, and personal weights are in the preset', async () => {
  const userId = await site.newUser();
  const weights = FSRS6_DEFAULT_WEIGHTS.with(20, 0.3);
  const fit = {
    userId,
    weights: JSON.stringify(weights),
    reviews: 400,
    lossBefore: 2,
    lossAfter: 1,
    at: new Date(now),
  };
  await site.db.fit.create({ data: fit });
  for (const [at, late] of [0, 1, 0, 0].entries()) await grade(userId, allCards()[at]!.id, now + late);
  const own = await exported(userId);
  expect(select(own, 'SELECT id FROM revlog ORDER BY id').map(({ id }) => Number(id) - now)).toEqual([0, 1, 2, 3]);
  const [{ decay, did, decks, dconf } = {}] = select(
    own,
    "SELECT data ->> 'decay' decay, did, decks, dconf FROM cards, col",
  );
  expect(decay).toBe(0.3);
  expect(JSON.parse(String(dconf))[JSON.parse(String(decks))[did!].conf].fsrsParams6).toEqual(weights);
});

test('a package has nothing of another learner', async () => {
  const empty = await exported(await site.newUser());
  expect(Object.keys(unzipSync(empty))).toEqual(['collection.anki2', 'media']);
  expect(select(empty, 'SELECT id FROM notes UNION SELECT id FROM revlog')).toEqual([]);
});
