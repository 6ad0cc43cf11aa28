// Makes random histories of three devices, and plays one.
import * as fc from 'fast-check';
import { restAfterSaveMs } from '#lib/browser/offline/on-change.ts';
import { actions } from './actions.fixture.ts';
import { Device } from './device.fixture.ts';
import { Learner } from './learner.fixture.ts';
import { type Connection, mishaps, Network } from './network.fixture.ts';

type Action = keyof typeof actions | 'deliverDelayed';
type Turn = readonly [
  device: number,
  action: Action,
  choice?: number,
  pauseMs?: number,
  mishaps?: Connection['mishaps'],
];

/** Most histories keep to one topic, since texts rarely compete in a mix. An action listed twice is more likely. */
const topics = {
  interview: { opening: 'openAttempt', work: ['say', 'say', 'press'] },
  evening: { opening: 'firstTry', work: ['endStep', 'endStep', 'changePlan', 'firstTry'] },
  notes: { opening: 'addLine', work: ['addLine', 'addLine', 'replaceLine', 'deleteLine'] },
  drafts: { opening: 'typeDraft', work: ['typeDraft', 'typeDraft', 'typeCode', 'typeCode', 'discardDraft', 'readOn'] },
  cards: { opening: 'editCard', work: ['editCard', 'openCard'] },
};
const mix = { opening: 'readOn', work: Object.values(topics).flatMap(({ work }) => work) };
const anyTime = ['focus', 'scanCode', 'reload', 'goOffline', 'goOnline', 'deliverDelayed'];
const turnCount = 20;

/** The devices join and then work, or work and then join in a chain, or are visitors, or one stays apart. */
function startsWith(opening: Action): Turn[][] {
  const work: Turn[] = [0, 1, 2].map((device) => [device, opening, device]);
  const scan = (device: number, choice: number): Turn => [device, 'scanCode', choice];
  return [[scan(1, 0), scan(2, 0), ...work], [...work, scan(1, 0), scan(1, 1)], [], [scan(1, 0), ...work]];
}

/** The rounds take the starts in turn. */
export function histories(topic: keyof typeof topics | 'mix', round: number): fc.Arbitrary<Turn[]> {
  const { opening, work } = topics[topic] ?? mix;
  const starts = startsWith(opening);
  const turn = fc.tuple(
    fc.noShrink(fc.nat(2)),
    fc.noShrink(fc.oneof({ arbitrary: fc.constantFrom(...work), weight: 2 }, fc.constantFrom(...anyTime))),
    fc.noShrink(fc.nat(29)),
    fc.constantFrom(2_000, 10),
    fc.option(fc.array(fc.constantFrom(null, ...mishaps), { maxLength: 3 }), { nil: [], freq: 2 }),
  );
  // Every history is long, and a failure shrinks by leaving turns out.
  const turns = fc.array(fc.option(turn, { freq: 100 }), { minLength: turnCount, maxLength: turnCount });
  return fc.noBias(turns).map((some) => [...starts[round % starts.length], ...some.filter(Boolean)]);
}

/** Afterwards the network works, the learner joins the devices that are still apart, and looks at each. */
export async function play(history: readonly Turn[]) {
  const network = new Network();
  const learner = new Learner();
  const devices = [0, 1, 2].map(() => new Device(network));
  const errors: Error[] = [];

  async function take([at, action, choice = 0, pauseMs = 2_000, mishaps = []]: Turn): Promise<void> {
    const device = devices[at];
    device.mishaps.push(...mishaps);
    const scene = { device, others: devices.toSpliced(at, 1), learner, choice };
    const act = async () => (action === 'deliverDelayed' ? network.deliverDelayed() : actions[action](scene));
    // The learner does not wait for a slow reply.
    act().catch((error) => /Failed to fetch|did not answer/.test(error.message) || errors.push(error));
    await network.run(pauseMs);
    if (errors.length > 0) throw errors[0];
  }

  await network.run();
  for (const turn of history) await take(turn);
  for (const device of devices) device.mishaps = [];
  for (const at of devices.keys()) await take([at, 'goOnline']);
  await take([0, 'deliverDelayed', 0, 20_000]);
  for (const at of [1, 2]) if (!learner.groupOf(devices[0]).includes(devices[at])) await take([at, 'scanCode']);
  await network.run(restAfterSaveMs);
  for (const at of devices.keys()) await take([at, 'touch']);

  for (const mishap of network.happened) learner.situations.add(mishap);
  return { devices, learner };
}
