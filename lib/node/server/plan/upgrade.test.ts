// Plans that release 5e34d33 began, with its order of chapters and its cores, lived to their end with today's code.
// @module-tag slow
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { mainLessons } from '#content/path.ts';
import { dayAt } from '#lib/day.ts';
import { closeDatabase, setDatabase } from '#lib/node/store/database.ts';
import { listEvenings } from '#lib/node/store/evenings.ts';
import { findLessonsRead } from '#lib/node/store/lessons-read.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { migrate } from '#lib/node/store/sqlite/apply-migrations.ts';
import { openSqlite } from '#lib/node/store/sqlite/open.ts';
import { keysReadIn, lessonsIn } from '#lib/plan/types.ts';
import type { ChapterReading } from '#lib/progress/readiness.ts';
import { dayMs } from '#lib/time.ts';
import { setSiteSettings } from '../fresh-site.fixture.ts';
import { loadReadiness } from '../progress/readiness.ts';
import { liveEvening, signedIn } from './learner/life.fixture.ts';
import { storeSettings } from './plan.ts';
import { loadTonight, wholePlan } from './tonight.ts';

const folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-upgrade-'));
let usersByFirstDay: Readonly<Record<string, string>>;

beforeAll(async () => {
  const file = path.join(folder, 'site.db');
  const sample = new Sqlite(file).exec(readFileSync('prisma/formats/5e34d33.sql', 'utf8'));
  usersByFirstDay = Object.fromEntries(sample.prepare('SELECT startedOn, userId FROM Plan').raw().all());
  sample.close();
  await migrate(file);
  setSiteSettings();
  setDatabase(() => openSqlite(file));
});
afterAll(async () => {
  await closeDatabase();
  rmSync(folder, { recursive: true, force: true });
});

const marked = (reading: ChapterReading, slugs: string): Record<string, ChapterReading> =>
  Object.fromEntries(slugs.split(' ').map((slug) => [slug, reading]));
const firstCores = 'seat-14a sql idempotency redis fencing redlock-debate trade-offs';

/** `marks` and `open` are what that release showed. */
const learners = [
  {
    name: 'a fortnight on its third evening',
    firstDay: '2027-01-01',
    upgradedAt: '2027-01-03T19:45Z',
    marks: marked('whole', 'seat-14a sql'),
    open: ['cards', 'lesson idempotency', 'answer payments', 'lesson isolation'],
  },
  {
    name: 'a week on its fifth evening, after the cores of the debate and the trade-offs',
    firstDay: '2027-01-02',
    upgradedAt: '2027-01-06T19:15Z',
    marks: marked('core', `${firstCores} leader-election use-cases sagas scale`),
    open: ['answer which-lock', 'lesson seat-14a'],
  },
  {
    name: 'a sitting with those cores, whose interview is then put off',
    firstDay: '2027-01-03',
    upgradedAt: '2027-01-03T19:45Z',
    putOffUntil: '2027-01-14',
    marks: { ...marked('core', `${firstCores} common-mistakes`), 'use-cases': 'summary' },
    open: ['quiz', 'answer which-lock', 'mock', 'cards', 'sheet'],
  },
];

test.each(learners)(
  '$name goes on, repeats nothing that was read, and skips no chapter',
  async ({ firstDay, upgradedAt, putOffUntil, marks, open }) => {
    const user = usersByFirstDay[firstDay];
    const start = Date.parse(upgradedAt);
    const { zone, ...settings } = await findSettings(user);
    const tonightAt = (time: number) => loadTonight(user, time, dayAt(time, zone));
    const openAt = async (time: number) =>
      (await tonightAt(time)).evening.steps.flatMap(({ state, kind, id }) =>
        state === 'open' ? `${kind} ${id}`.trim() : [],
      );
    async function marksAt(time: number) {
      const { rows } = await loadReadiness(user, [], time, dayAt(time, zone));
      return Object.fromEntries(rows.flatMap(({ id, reading }) => (reading === 'unread' ? [] : [[id, reading]])));
    }
    const readBefore = await findLessonsRead(user);
    expect(await marksAt(start)).toEqual(marks);
    expect(await openAt(start)).toEqual(open);

    const learner = await signedIn(user, start, { zone });
    await liveEvening(learner, start);
    const later = start + 3_600_000;
    expect(await openAt(later)).toEqual([]);
    const interview = putOffUntil ?? settings.interview;
    if (putOffUntil) await storeSettings(user, { ...settings, zone, interview, minutes: 25 }, later);
    const { leftOut } = await wholePlan(user, await findSettings(user), await tonightAt(later));
    let time = start + dayMs;
    for (; dayAt(time, zone).date < interview; time += dayMs) await liveEvening(learner, time);

    const evenings = await listEvenings(user);
    const dealt = keysReadIn(evenings.flatMap(({ steps }) => steps));
    expect(dealt.filter((key, at) => dealt.indexOf(key) !== at)).toEqual([]);
    const since = evenings.flatMap(({ date, steps }) => (date > dayAt(start, zone).date ? steps : []));
    expect(lessonsIn(since).filter((slug) => marks[slug] === 'whole')).toEqual([]);
    expect([...(await findLessonsRead(user))]).toEqual(expect.arrayContaining([...readBefore]));
    const after = await marksAt(time);
    const untaught = mainLessons.filter((slug) => after[slug] !== 'core' && after[slug] !== 'whole');
    expect(leftOut.lessons).toEqual(expect.arrayContaining(untaught));
    // A mark alone could also come from credit for text that was never shown.
    const opened = lessonsIn(evenings.flatMap(({ steps }) => steps));
    expect([...opened, ...untaught]).toEqual(expect.arrayContaining([...mainLessons]));
  },
);
