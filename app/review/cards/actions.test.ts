import { randomUUID } from 'node:crypto';
import { State } from 'ts-fsrs';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { aboutCard } from '#lib/cards/note.ts';
import { type EditedText, maxOwnCards } from '#lib/cards/own-card.ts';
import { ownCardId } from '#lib/node/server/cards/cards.ts';
import { storeNote } from '#lib/node/server/cards/notes.ts';
import { appendEvent } from '#lib/node/server/cards/reviews.ts';
import { textOfCard } from '#lib/node/server/cards/texts.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { deleteCard, deleteListed, saveCard } from './actions.ts';

let site: Site;
let userId: string;
async function signInAsNew(): Promise<void> {
  userId = await site.newUser();
  await startSession(userId);
}
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(signInAsNew);

const text = { guid: 'g', front: 'Q', back: 'A', tags: [], lesson: null, changedAt: null };
const save = (changed: Partial<EditedText> = {}): ReturnType<typeof saveCard> =>
  saveCard({ ...text, viewerId: userId, ...changed });
const idOf = (gap: number): string => ownCardId('g', gap);
const states = (): Promise<object[]> => site.db.cardState.findMany({ where: { userId }, orderBy: { cardId: 'asc' } });

async function study(cardId: string): Promise<void> {
  await appendEvent(userId, { id: randomUUID(), cardId, kind: 'grade', grade: 4, seenVersion: 'any' }, Date.now());
  await storeNote(userId, aboutCard(cardId), { text: 'note', seen: [] }, Date.now());
}

test('saving a card again changes nothing, even from a reloaded editor', async () => {
  const [first] = await Promise.all([save(), save()]);
  const before = await site.everything();
  expect([await save(), await save({ guid: 'reloaded' })]).toEqual([first, first]);
  expect(await site.everything()).toEqual(before);
  expect(await states()).toMatchObject([{ version: 1 }]);
});

test('an edit keeps the schedule, adds cards for new gaps and deletes those of removed ones', async () => {
  await save({ front: '{{c1::a}} {{c2::b}}' });
  for (const gap of [1, 2]) await study(idOf(gap));
  const [kept] = await states();
  expect(await save({ front: '{{c1::A}} b {{c3::c}}' })).toEqual({ kind: 'saved', ids: [idOf(1), idOf(3)] });
  expect(await states()).toMatchObject([kept, { cardId: idOf(3), reps: 0 }]);
  expect(await findNotes(userId)).toEqual({ [aboutCard(idOf(1))]: 'note' });
});

test('a card keeps its history and its note when it gets its first gap', async () => {
  await save();
  await study(idOf(0));
  await save({ front: 'A {{c1::lease}}' });
  expect(await states()).toMatchObject([{ cardId: idOf(1), reps: 1, state: State.Review }]);
  expect(await findNotes(userId)).toEqual({ [aboutCard(idOf(1))]: 'note' });
});

const backs = async (): Promise<string[]> =>
  (await site.db.ownCard.findMany({ where: { userId } })).map(({ back }) => back).sort();

test('an edit replaces only the text that its editor opened, and otherwise becomes a second card, once', async () => {
  await save();
  const { changedAt } = (await textOfCard(userId, idOf(0)))!.text;
  expect(await save({ back: 'laptop', changedAt })).toEqual({ kind: 'saved', ids: [idOf(0)] });
  const outdated = await save({ back: 'phone', changedAt: 1 });
  expect(outdated).toMatchObject({ kind: 'saved', beside: idOf(0) });
  expect(await save({ back: 'phone', changedAt: 1 })).toEqual(outdated);
  expect(await backs()).toEqual(['laptop', 'phone']);
});

test('an edit brings back a card that was deleted meanwhile', async () => {
  await save();
  const { changedAt } = (await textOfCard(userId, idOf(0)))!.text;
  await deleteCard({ viewerId: userId, cardId: idOf(0) });
  expect(await save({ back: 'B', changedAt })).toEqual({ kind: 'saved', ids: [idOf(0)] });
  expect(await backs()).toEqual(['B']);
});

test.each<[RegExp, Partial<EditedText>]>([
  [/Write a question/, { front: ' ' }],
  [/Write an answer/, { back: '' }],
  [/Gap 2 is empty/, { front: '{{c1::a}} {{c2::}}' }],
  [/answer to 50,000/, { back: 'x'.repeat(50_001) }],
  [
    /at most 39 gaps/,
    { front: [...Array(40).keys()].map((at) => `{{c${at + 1}::a}}`).join(), back: 'x'.repeat(50_000) },
  ],
  [/guid/, { guid: '\ud800' }],
])('a faulty card is refused with %s', async (message, changed) => {
  expect(await save(changed)).toEqual({ kind: 'bad-input', message: expect.stringMatching(message) });
});

test('deleting leaves nothing of a text, and spares shared media and other learners', async () => {
  await save({ front: '{{c1::a}}' });
  const other = userId;
  await signInAsNew();
  const addMedia = (name: string): Promise<unknown> =>
    site.db.media.create({ data: { userId, name, bytes: new Uint8Array(1) } });
  await addMedia('both.png');
  await save({ guid: 'kept', back: '![](/api/media/both.png)' });
  const before = await site.everything();
  expect(await textOfCard(userId, idOf(1))).toBeNull();
  expect(await deleteCard({ viewerId: other, cardId: idOf(1) })).toEqual({ kind: 'wrong-user' });
  await addMedia('one.png');
  await save({ front: '{{c1::a}} {{c2::b}}', back: '![](/api/media/one.png) ![](/api/media/both.png)' });
  await study(idOf(1));
  await deleteCard({ viewerId: userId, cardId: idOf(2) });
  expect(await site.everything()).toEqual(before);
});

test('a full deck takes edits but no new card, until the confirmed cards of a filter are deleted', {
  tags: 'slow',
}, async () => {
  await save();
  const count = maxOwnCards - 1;
  // Real ids are hashes, which SQL cannot make. These cards are only counted and deleted, so theirs do not matter.
  await site.db.$executeRaw`
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})
    INSERT INTO "OwnCard" ("userId", id, guid, gap, front, back, tags, "createdAt", "changedAt")
    SELECT "userId", 'own_' || i, i, 0, i, back, '["file"]', "createdAt", "changedAt" FROM n, "OwnCard"
    WHERE "userId" = ${userId}`;
  expect(await save({ guid: 'more', front: 'More' })).toEqual({ kind: 'full' });
  expect(await save({ back: 'B' })).toMatchObject({ kind: 'saved' });
  expect(await deleteListed({ viewerId: userId, address: '/review/deck?tag=file', count })).toEqual({ kind: 'saved' });
  expect(await deleteListed({ viewerId: userId, address: '/review/deck?of=own', count })).toEqual({ kind: 'stale' });
  expect(await site.db.ownCard.findMany({ where: { userId } })).toMatchObject([{ back: 'B' }]);
});
