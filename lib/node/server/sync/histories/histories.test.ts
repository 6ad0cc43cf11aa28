// @module-tag slow
// Plays random histories of three devices, and of two people at one, with the real browser modules against the real
// routes and store. To play a counterexample again, pass it to `check` or `checkPeople`.
import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { newAccount } from '../../account/account.fixture.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { questionId } from './actions.fixture.ts';
import type { Device } from './device.fixture.ts';
import { histories, play } from './history.fixture.ts';
import { type Learner, labelsIn } from './learner.fixture.ts';
import { mishaps, readJson } from './network.fixture.ts';
import { peopleHistories, playPeople } from './people.fixture.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterAll(() => {
  vi.useRealTimers();
  return site.close();
});

const textsIn = (field) => [field, ...field.others].flatMap(({ text }) => labelsIn(text)).sort();
const movesIn = ({ stage, replies, picks, repairs }) => ({ stage, replies, picks, repairs });
const stepsIn = (evening) => evening?.steps.map(({ task, state }) => `${state} ${task}`);

const shownOn = ({ page }: Device) => ({
  user: page.browserUser().id,
  waiting: page.unsent.load(),
  note: page.note.read(),
  drafts: textsIn(page.draft()),
  code: textsIn(page.code()),
  place: page.place.screen,
});

async function expectAgreement(devices: Device[], learner: Learner): Promise<void> {
  const first = shownOn(devices[0]);
  for (const device of devices) {
    const { viewerId } = await readJson(device, '/api/me');
    expect(viewerId, 'the user of the cookie').toBe(first.user);
    expect(shownOn(device), 'what a device shows').toEqual({ ...first, waiting: [] });
    const evening = device.page.evening();
    if (evening) expect(stepsIn(evening), 'the evening').toEqual(stepsIn(await readJson(device, '/api/tonight')));
    const attempt = device.page.attempt?.();
    if (!attempt) continue;
    const { interview } = await readJson(device, `/api/attempt?question=${questionId}&id=${attempt.attemptId}`);
    expect(movesIn(attempt.interview), 'the interview').toEqual(interview && movesIn(interview));
    learner.notice('two replies to one question', interview.replies.length > interview.whatIfs.length);
    learner.notice('two repairs of one text', interview.repairs.filter(({ basedOn }) => !basedOn).length > 1);
    learner.notice('a pick', interview.picks.length > 0);
  }
  learner.notice('drafts that compete', first.drafts.length > 1);
  learner.notice('code that competes', first.code.length > 1);
  learner.notice('a place', first.place);
}

/** An attempt quotes its own words, and earlier releases read the newest code from `ExerciseWork`. */
const copies = ['paragraph', 'hearing', 'ExerciseWork'];

async function expectEachTextOnce(device: Device, learner: Learner): Promise<void> {
  const { tables } = await readJson(device, '/api/export/data.json');
  const found = labelsIn(JSON.stringify(tables, (key, value) => (copies.includes(key) ? '' : value)));
  const { expected } = learner;
  expect(found.filter((label) => expected.includes(label)).sort(), 'the texts in the export').toEqual(expected.sort());
  learner.notice(
    'a text within another',
    expected.some((one, at) => expected[at + 1]?.startsWith(one)),
  );
  learner.notice('a text that was replaced', learner.removed.size > 0);
}

/** A changed plan can divide a lesson in another way, so each passage counts by itself. */
const partsOf = ({ id, task, passages, state }): string[] =>
  (passages?.map((anchor) => `${id} ${anchor}`) ?? [task.replace(/\+\d+$/, '')]).map((part) => `${state} ${part}`);

async function expectNoOtherStepEnded(device: Device, learner: Learner): Promise<void> {
  const steps = (await readJson(device, '/api/tonight'))?.steps ?? [];
  // An answer ends its step without a press.
  const ended = steps.flatMap((step) => (step.state === 'open' || step.id === questionId ? [] : partsOf(step)));
  expect(
    ended.filter((part) => !learner.endedSteps.flatMap(partsOf).includes(part)),
    'steps that no device ended',
  ).toEqual([]);
  learner.notice('a step that has ended', ended.length > 0);
  const isTaken = ({ at, task }) => steps[at]?.state === 'open' && steps[at].task !== task;
  learner.notice('the end of a step whose index another has now', learner.endedSteps.some(isTaken));
}

/** Returns the situations that have occurred. */
async function check(history: Parameters<typeof play>[0]): Promise<Set<string>> {
  vi.setSystemTime('2027-03-01T18:00Z');
  const { devices, learner } = await play(history);
  await expectAgreement(devices, learner);
  await expectEachTextOnce(devices[0], learner);
  await expectNoOtherStepEnded(devices[0], learner);
  return learner.situations;
}

/** A topic gets more rounds until all its situations have occurred. */
const rounds = { min: 3, max: 24 };
const maxShrinkMs = 120_000;

async function playUntilSeen(name: string, situations: string[], historiesOf, checkOne): Promise<void> {
  const missing = new Set([...mishaps, ...situations]);
  const seeds = (await fc.sample(fc.noBias(fc.integer()), { numRuns: rounds.max })).map((seed) => seed ^ crc32(name));
  for (const [round, seed] of seeds.entries()) {
    if (round >= rounds.min && missing.size === 0) break;
    const property = fc.property(historiesOf(round), async (history) => {
      for (const situation of await checkOne(history)) missing.delete(situation);
    });
    await fc.assert(property, {
      seed,
      numRuns: 1,
      plugins: [fc.interruptAfterTimeLimit(maxShrinkMs, { failOnInterrupt: true })],
    });
  }
  expect([...missing], 'situations that never occurred').toEqual([]);
}

test.each([
  ['interview', ['a press while words wait', 'two replies to one question', 'two repairs of one text', 'a pick']],
  ['evening', ['a step that has ended', 'the end of a step whose index another has now']],
  ['notes', ['a text that was replaced', 'a reload while work waits']],
  ['drafts', ['drafts that compete', 'code that competes', 'a place']],
  ['cards', ['an edit of a card that has changed']],
  ['mix', ['a join while work waits']],
])(
  'three devices agree in the end, and no text is lost or doubled: %s',
  async (topic, situations) => {
    const everywhere = ['a text within another', 'a joined device scans a third'];
    await playUntilSeen(topic, [...everywhere, ...situations], (round) => histories(topic, round), check);
  },
  2 * maxShrinkMs,
);

test('a visitor keeps what they save while the reply to their scan is on its way', async () => {
  await check([
    [0, 'scanCode', 0, 2_000, ['slow reply']],
    [0, 'addLine'],
  ]);
});

async function checkPeople(history: Parameters<typeof playPeople>[0]): Promise<Set<string>> {
  vi.setSystemTime('2027-03-01T18:00Z');
  const accounts = { ada: await newAccount(site), bob: await newAccount(site) };
  const { learner, exported } = await playPeople(history, accounts);
  for (const [person, data] of Object.entries(exported)) {
    const own = learner.expected.filter((label) => label.startsWith(person));
    expect(new Set(labelsIn(data)), `the texts in the export of ${person}`).toEqual(new Set(own));
  }
  return learner.situations;
}

test(
  'two people sign in and out at one laptop, and each export has all of its owner’s texts and no other',
  async () => {
    const situations = [
      'bob declines a guest',
      'bob declines a visitor',
      'ada adds a guest',
      'a sign-out while work waits',
    ];
    await playUntilSeen(
      'people',
      [...situations, 'a session that ends', 'a tab that slept through a change'],
      peopleHistories,
      checkPeople,
    );
  },
  2 * maxShrinkMs,
);

test('a visitor whose first save gets through while Bob signs in is not left behind', async () => {
  await checkPeople([
    [0, 'goOffline'],
    [0, 'addLine', 0, 6_000, [null, 'lost reply', null, null, 'late', 'lost reply', null, 'lost reply']],
    [0, 'changePerson', 2],
  ]);
});
