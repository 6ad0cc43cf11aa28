// The store's part of a live run: each read and write, what the store holds, and what each worker has in hand.
import type { Access, Message } from '#lib/lock/index.ts';
import { arrowOf, type LiveMarks, lostReply } from '../marks.ts';
import { ledgerAt } from './ledger.ts';
import { hueOf, tokenNumber, type WorkersRun, type WorkersScene, workers } from './workers-scene.ts';

export function storeMarks(scene: WorkersScene, run: WorkersRun): readonly LiveMarks[] {
  const { accesses, messages } = run.events;
  const lane = scene.store.node ?? 'store';
  const stateAt = (step: number, hue: number | null) => {
    const ledger = ledgerAt(run, step);
    const at = run.trace.steps[step]?.at.$at ?? 0;
    return { lane, hue, at, labels: scene.labels.state(ledger), isHarmed: ledger.harm !== undefined };
  };
  const writes = accesses.filter(({ what, accepted }) => what === 'write' && accepted);
  const otherHarms = run.trace.violations.filter(({ step }) => !writes.some((write) => write.step === step));
  const states = [
    stateAt(-1, null),
    ...writes.map(({ step, who }) => stateAt(step, hueOf(who))),
    ...otherHarms.map(({ step }) => stateAt(step, null)),
  ];
  const slow = messages.filter(
    (one) => [one.from, one.to].every((node) => node === lane || workers.includes(node)) && scene.delayOf(one),
  );
  return [
    { lanes: [{ id: lane, kind: 'store', name: scene.store.name, hue: null }], states },
    ...slow.flatMap((message) => messageMarks(scene, run, message, slow)),
    ...accesses
      .filter(({ who }) => workers.includes(who))
      .map((access) =>
        accessMarks(
          scene,
          run,
          access,
          slow.some(({ endedIn }) => endedIn === access.step),
        ),
      ),
  ];
}

function accessMarks(scene: WorkersScene, run: WorkersRun, access: Access, hasArrow: boolean): LiveMarks {
  const { who, what, at, step, accepted, fence, seen } = access;
  const { labels, token } = scene;
  const lane = scene.store.node ?? 'store';
  const hue = hueOf(who);
  const ledger = ledgerAt(run, step);
  const hand = what === 'read' && accepted ? labels.hand?.(who, ledger) : undefined;
  const marks: LiveMarks = {
    arrows: hasArrow ? [] : [{ kind: accepted ? what : 'refused', lane: who, to: lane, hue, sentAt: at, at }],
    hands: [{ lane: who, hue, at, labels: hand ? [hand] : [] }],
  };
  if (accepted) {
    return {
      ...marks,
      notes: [{ lane, hue, at, labels: [labels[what] ?? 'reads'] }],
    };
  }
  const own = tokenNumber(scene, run, fence);
  const words = [labels.refused, ...(token ? [`${own} < ${tokenNumber(scene, run, seen)}`] : [])];
  return {
    ...marks,
    notes: words.map((word) => ({ lane, hue, at, tone: 'held', labels: [word] })),
  };
}

function messageMarks(scene: WorkersScene, run: WorkersRun, message: Message, slow: readonly Message[]): LiveMarks[] {
  const { from, to, sentAt, deliveredAt, lostAt, endedIn } = message;
  const takes = scene.delayOf(message) ?? 0;
  const hue = hueOf(from);
  if (hue === null) return [{ arrows: [arrowOf(message, takes, 'read', null)] }, lostAt ? lostReply(to, lostAt) : {}];
  const access = run.events.accesses.find(({ step }) => step === endedIn);
  const marks: LiveMarks[] = [{ arrows: [arrowOf(message, takes, access?.accepted ? 'write' : 'refused', hue)] }];
  const before = slow.find((one) => one.from === from && one.sentAt < sentAt);
  if (before) {
    marks.push({
      notes: [{ lane: from, hue, at: sentAt, tone: 'strong', labels: ['retries'] }],
    });
  }
  // A request that the store knows by its key never reaches the data.
  if (deliveredAt !== null && !access) {
    marks.push({
      notes: [{ lane: to, hue, at: deliveredAt, tone: 'held', labels: [scene.labels.refused] }],
    });
  }
  return marks;
}
