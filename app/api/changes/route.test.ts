// What an open tab learns about the changes of others, from its question and from the replies to its saves.
import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { storeLessonRead } from '#lib/node/server/lessons/reading.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { tabHeader } from '#lib/sync/change-marks.ts';
import { dayMs } from '#lib/time.ts';
import { GET as getMe } from '../me/route.ts';
import { POST } from '../reviews/route.ts';
import { GET } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
afterEach(() => vi.useRealTimers());

const from = (tab: string, init = {}, query = '') =>
  new Request(`http://localhost:3000/api${query}`, { headers: { [tabHeader]: tab }, ...init });
const marksOf = async (tab: string) => (await (await GET(from(tab))).json()).changes;

const operations = {
  work: () => ({ kind: 'read', input: { slug: 'leases' } }),
  drafts: () => ({ kind: 'draft', input: { name: 'cron.spoken', rows: [{ writer: 'w', at: 1, value: '{}' }] } }),
};

async function save(tab: string, operation: object, fields = {}) {
  const batch = { viewerId: 'visitor', operations: [{ ...operation, reviewId: randomUUID() }], ...fields };
  return (await POST(from(tab, { method: 'POST', body: JSON.stringify(batch) }))).json();
}

async function signIn(): Promise<string> {
  const user = await site.newUser();
  await startSession(user);
  return user;
}

test('a tab’s mark of a topic changes exactly when another has saved on it, in any order', async () => {
  const write = fc.tuple(fc.constantFrom('laptop', 'phone'), fc.constantFrom('work', 'drafts'));
  await fc.assert(
    fc.asyncProperty(fc.array(fc.array(write, { maxLength: 3 }), { minLength: 1, maxLength: 3 }), async (spells) => {
      await signIn();
      let before = await marksOf('laptop');
      for (const writes of spells) {
        for (const [tab, topic] of writes) await save(tab, operations[topic]());
        const after = await marksOf('laptop');
        for (const topic of ['work', 'drafts'])
          expect(after[topic] !== before[topic]).toBe(writes.some((one) => one.join() === `phone,${topic}`));
        before = after;
      }
    }),
    { numRuns: 15 },
  );
});

test('a write outside the outbox, a new day and a sign-out are changes, and another user’s work is none', async () => {
  const user = await signIn();
  const marks = [await marksOf('laptop')];
  await storeLessonRead(await site.newUser(), 'leases', Date.now());
  expect(await marksOf('laptop')).toEqual(marks[0]);
  for (const change of [
    () => storeLessonRead(user, 'leases', Date.now()),
    () => vi.setSystemTime(Date.now() + dayMs),
    () => site.cookies.clear(),
  ]) {
    await change();
    marks.push(await marksOf('laptop'));
  }
  expect(new Set(marks.map(({ work }) => work)).size).toBe(4);
});

test('the reply to a save has what the two questions would answer next, also for a new guest', async () => {
  site.cookies.clear();
  const { answers, changes, me } = await save('laptop', operations.work(), { me: { lesson: 'leases,redis' } });
  const { now: _, ...asked } = await (await getMe(from('laptop', {}, '?lesson=leases,redis'))).json();
  expect(answers).toMatchObject([{ kind: 'saved' }]);
  expect(me).toMatchObject({ read: ['leases'], who: { guest: true } });
  expect({ ...me, changes }).toEqual(asked);
  expect(changes).toEqual(await marksOf('laptop'));
});
