// Makes random histories of two people, and plays one. Ada has a phone, and a laptop with two tabs, and often studies
// as a guest. Bob borrows the laptop, and works only while he is signed in.
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { type Account, password } from '../../account/account.fixture.ts';
import { actions } from './actions.fixture.ts';
import { Device } from './device.fixture.ts';
import { Learner, labelsIn } from './learner.fixture.ts';
import { type Connection, mishaps, Network, readJson } from './network.fixture.ts';

type Person = 'ada' | 'bob';
type Turn = readonly [device: number, action: string, choice?: number, pauseMs?: number, Connection['mishaps']?];

const work = ['addLine', 'typeDraft', 'typeDraft', 'typeCode'];
const changes = ['changePerson', 'changePerson', 'changePerson', 'endSession', 'changeTab', 'changeTab'];
const anyTime = ['touch', 'reload', 'goOffline', 'goOnline', 'deliverDelayed'];
const turnCount = 30;

/** Ada is a visitor with a draft, a guest on both devices, or new. */
const starts: Turn[][] = [
  [
    [0, 'typeDraft'],
    [0, 'changePerson', 1],
  ],
  [
    [1, 'scanCode'],
    [0, 'addLine'],
  ],
  [],
];

export function peopleHistories(round: number): fc.Arbitrary<Turn[]> {
  const turn = fc.tuple(
    fc.noShrink(fc.constantFrom(0, 0, 0, 1)),
    fc.noShrink(fc.oneof(...[work, work, changes, changes, anyTime].map((some) => fc.constantFrom(...some)))),
    fc.noShrink(fc.nat(29)),
    fc.constantFrom(6_000, 10),
    fc.option(fc.array(fc.constantFrom(null, ...mishaps), { maxLength: 4 }), { nil: [], freq: 2 }),
  );
  const turns = fc.array(fc.option(turn, { freq: 100 }), { minLength: turnCount, maxLength: turnCount });
  return fc.noBias(turns).map((some) => [...starts[round % starts.length], ...some.filter(Boolean)]);
}

const textsOn = ({ page }: Device): string[] =>
  labelsIn(JSON.stringify([page.note?.read(), page.draft(), page.code()]));

/** Afterwards the network works, and each person signs in wherever they have worked. */
export async function playPeople(history: readonly Turn[], accounts: Record<Person, Account>) {
  const network = new Network();
  const learner = new Learner();
  const devices = [new Device(network, 2), new Device(network)];
  const [laptop, phone] = devices;
  const signedIn = new Map<Device, Person>();
  const personAt = (device: Device): Person => signedIn.get(device) ?? 'ada';
  const errors: Error[] = [];
  const start = (act: () => Promise<unknown>) =>
    act().catch((error) => /Failed to fetch|did not answer/.test(error.message) || errors.push(error));

  /** Presses until the server and the page both show that account, or none. The network gets better meanwhile. */
  async function pressUntil(device: Device, person: Person | undefined, press: () => Promise<unknown>): Promise<void> {
    const isShown = ({ id, guest }) => (person ? id === accounts[person].id : guest);
    for (let presses = 0; presses < 10; presses += 1) {
      start(press);
      await network.run(10);
      network.deliverDelayed();
      await network.run(10);
      const { viewerId: id, who } = await readJson(device, '/api/me');
      if (isShown({ id, guest: who?.guest ?? true }) && isShown(device.page.browserUser())) {
        learner.notice('a tab that slept through a change', device.tabs.at(-1).isAsleep);
        signedIn.set(device, person);
        return;
      }
      device.isOnline = true;
      if (presses === 4) device.mishaps = [];
    }
    throw new Error(`The page never shows ${person ?? 'a sign-out'}.`);
  }

  const signIn = (device: Device, person: Person) =>
    pressUntil(device, person, async () => {
      const { page } = device;
      const way = { email: accounts[person].email, password };
      let result = await page.signIn(way, null);
      if (result.kind === 'needs-choice') {
        const whose = page.browserUser().id === 'visitor' ? 'visitor' : 'guest';
        result = await page.signIn(way, person === 'ada' ? 'add' : 'leave');
        learner.notice(`${person} ${person === 'ada' ? 'adds' : 'declines'} a ${whose}`, true);
      }
      if (result.kind === 'accepted') page.leaveFor('/');
    });

  function signOut(device: Device): Promise<void> {
    const isOwn = ({ owner }) => owner === device.page.browserUser().id;
    learner.notice('a sign-out while work waits', device.page.unsent.load().some(isOwn));
    return pressUntil(device, undefined, async () => {
      const { page } = device;
      if (!(await page.signOut('here', false, ['unsent']))) page.leaveFor('/');
    });
  }

  /** Adds to what the field shows, so any text of the other person would be saved along. */
  function type(device: Device, shown: string, write: (text: string) => void): void {
    const text = learner.compose(personAt(device), 1 + learner.submitted.size);
    learner.submit(text);
    write(`${shown}\n${text}`);
  }

  const own = {
    addLine: ({ device, device: { page } }) => page.note && type(device, page.note.read(), page.note.write),
    typeDraft: ({ device, device: { page } }) => type(device, page.draft().text, page.draft().type),
    typeCode: ({ device, device: { page } }) => type(device, page.code().text, page.code().type),
    changeTab: ({ device, choice }) => device.changeTab({ sleeps: choice % 2 === 1 }),
    deliverDelayed: () => network.deliverDelayed(),
  };
  /** Nobody else uses the device during these. */
  const awaited = {
    changePerson: (device: Device, choice: number) =>
      signedIn.get(device) ? signOut(device) : signIn(device, device === laptop && choice % 3 > 0 ? 'bob' : 'ada'),
    async endSession(device: Device) {
      if (!signedIn.get(device)) return;
      learner.notice('a session that ends', true);
      device.cookies.clear();
      await pressUntil(device, undefined, async () => device.fire('focus'));
    },
  };

  async function take([at, action, choice = 0, pauseMs = 6_000, mishaps = []]: Turn): Promise<void> {
    const device = devices[at];
    device.mishaps.push(...mishaps);
    const scene = { device, others: devices.toSpliced(at, 1), learner, choice };
    if (action in awaited) await awaited[action](device, choice);
    else start(async () => (own[action] ?? actions[action])(scene));
    await network.run(pauseMs);
    if (errors.length > 0) throw errors[0];
    const foreign = textsOn(device).filter((label) => !label.startsWith(personAt(device)));
    expect(foreign, `the other’s texts that ${personAt(device)} sees`).toEqual([]);
  }

  async function exportOf(person: Person, at: Device[]): Promise<string> {
    for (const device of at) {
      if (signedIn.get(device)) await signOut(device);
      await signIn(device, person);
      await network.run(20_000);
    }
    return JSON.stringify(await readJson(laptop, '/api/export/data.json'));
  }

  await network.run();
  for (const turn of history) await take(turn);
  for (const device of devices) Object.assign(device, { mishaps: [], isOnline: true });
  await take([0, 'deliverDelayed', 0, 20_000]);
  const exported = { ada: await exportOf('ada', [phone, laptop]), bob: await exportOf('bob', [laptop]) };
  if (errors.length > 0) throw errors[0];
  for (const mishap of network.happened) learner.situations.add(mishap);
  return { learner, exported };
}
