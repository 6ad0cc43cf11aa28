// A learner takes their data file from a site to one that was installed after all their reviews.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { expect, test } from 'vitest';
import { questionCardId } from '#lib/cards/miss.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allPointCards } from '#lib/node/course/practice/point-cards.ts';
import { findStates } from '#lib/node/store/card-states.ts';
import { transact } from '#lib/node/store/database.ts';
import { dayMs } from '#lib/time.ts';
import { ownCardId } from '../cards/cards.ts';
import { deckCards } from '../cards/deck.ts';
import { setPaused } from '../cards/list/bulk.ts';
import { loadOpenMistakes } from '../cards/mistakes.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { storeFit } from '../cards/stats/store.ts';
import { storeText } from '../cards/texts.ts';
import { dataFile } from '../export/data.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { importHere } from './merge.fixture.ts';

const hour = 3_600_000;
const start = Date.UTC(2020, 0, 1, 19);
const question = questionCardId({ kind: 'quiz', id: 'fencing-quiz-enforcer' });
const guids = ['mine', 'miss:level::a:'];
const cards = [allCards()[0]!.id, allPointCards()[0]!.id, question, ...guids.map((guid) => ownCardId(guid, 0))];

type Press = GradeNumber | 'miss' | 'bring' | 'undo' | 'aside' | 'back' | 'pause' | 'resume' | 'offline' | 'fit';

async function press(user: string, cardId: string, what: Press, now: number): Promise<unknown> {
  const event = { id: randomUUID(), cardId, seenVersion: 'any' } as const;
  if (typeof what === 'number') return appendEvent(user, { ...event, kind: 'grade', grade: what }, now);
  if (what === 'miss') return transact(user, (tx) => bringMissedCards(tx, [cardId], event.id, now));
  if (what === 'pause' || what === 'resume') return setPaused(user, [cardId], what, now);
  if (what === 'fit') {
    return storeFit(user, {
      weights: FSRS6_DEFAULT_WEIGHTS.with(2, 5),
      reviews: 400,
      lossBefore: 0.4,
      lossAfter: 0.3,
      at: now,
    });
  }
  if (what !== 'offline') return appendEvent(user, { ...event, kind: what }, now);
  // Two devices without a network disagree at the same moment, so only their ids order them.
  const waiting = { ...event, kind: 'grade', seenVersion: 0, at: now - 5 * hour, waited: true } as const;
  for (const grade of [1, 4] as const) await appendEvent(user, { ...waiting, id: randomUUID(), grade }, now);
}

async function onSite<Result>(work: (site: Site, user: string) => Promise<Result>): Promise<Result> {
  const site = await openSite();
  try {
    return await work(site, await site.newUser());
  } finally {
    await site.close();
  }
}

test('two sites agree on every card after a move, after one more grade, and after its undo', async () => {
  const grade = fc.constantFrom<GradeNumber>(1, 2, 3, 4);
  const rare = fc.constantFrom<Press>('bring', 'undo', 'aside', 'back', 'pause', 'resume', 'offline', 'fit');
  const gap = fc.oneof(fc.constant(0), ...[hour, 14 * hour, 9 * dayMs].map((max) => fc.noBias(fc.nat(max))));
  const step = fc.tuple(fc.constantFrom(...cards), fc.oneof(grade, grade, fc.constant<Press>('miss'), rare), gap);
  const steps = fc.array(step, { minLength: 1, maxLength: 60, size: 'max' });
  const zones = fc.constantFrom('UTC', 'America/Los_Angeles', 'Asia/Kolkata');
  const property = fc.property(steps, grade, gap, zones, async (history, lastGrade, later, zone) => {
    let now = start;
    async function studyOn(user: string) {
      const today = dayAt(now + later, zone);
      const look = async () => ({ deck: await deckCards(user, today), mistakes: await loadOpenMistakes(user, today) });
      const moved = await look();
      for (const cardId of cards) await press(user, cardId, lastGrade, now + later);
      const graded = await look();
      for (const cardId of cards) await press(user, cardId, 'undo', now + later);
      return { moved, graded, undone: await look() };
    }
    const { file, there } = await onSite(async ({ db }, user) => {
      // The migrations date these rows at the installation, which for this site is before the history.
      await db.ruleChange.updateMany({ data: { since: new Date(start - dayMs) } });
      for (const guid of guids) {
        await storeText(user, { guid, front: `${guid}?`, back: 'So.', tags: [], lesson: null, changedAt: null }, now);
      }
      for (const [cardId, what, passed] of history) {
        now += passed;
        await press(user, cardId, what, now);
      }
      return { file: await text(await dataFile(user, now)), there: await studyOn(user) };
    });
    const here = await onSite(async (_, user) => {
      expect(await importHere(user, file)).toMatchObject({ skipped: [], omitted: [] });
      return studyOn(user);
    });
    expect(here).toEqual(there);
    for (const { card, memory, missedAt, aside } of here.moved.deck) {
      const undone = here.undone.deck.find((other) => other.card.id === card.id)!;
      if (memory?.reps) expect([undone.memory, undone.missedAt, undone.aside]).toEqual([memory, missedAt, aside]);
    }
  });
  await fc.assert(property, { numRuns: 25 });
});

test('a file of 5e34d33 keeps its four mistakes, and a question that was missed four times returns in a day', () =>
  onSite(async (_, user) => {
    const file = readFileSync('prisma/formats/5e34d33.moved.data.json', 'utf8');
    const now = Date.parse(JSON.parse(file).exportedAt);
    await importHere(user, file, { now });
    expect(await loadOpenMistakes(user, dayAt(now, 'UTC'))).toHaveLength(4);
    const memoryNow = async () => (await findStates(user, [question])).get(question)!.memory;
    const moved = await memoryNow();
    await press(user, question, 3, now);
    expect(await memoryNow()).toMatchObject({ due: now + dayMs, lapses: 3 });
    await press(user, question, 'undo', now);
    expect(await memoryNow()).toEqual(moved);
  }));
