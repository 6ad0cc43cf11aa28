// Chapter 12: Ann's bicycle, in three services. A lock or a local transaction around the calls reaches none of them, so
// the engine runs the same order with either.
import type { LiveDemo, LiveDesign, LiveStatus, StakeRow } from '#lib/demo/live/live-demo.ts';
import { arrowOf, downSpans, type LiveMarks, lostReply, merged } from '#lib/demo/live/marks.ts';
import { FOREVER, type Message, orderSystem, programState } from '#lib/lock/index.ts';
import { crash } from './parts.ts';

type OrderRun = Parameters<LiveDesign['tell']>[0];

const delay = 2000;
const timeout = 6000;

/** `states` are those before the step, after it, and after its compensation. */
const services = [
  { id: 'stock', name: 'stock', states: ['in stock', 'reserved', 'in stock'] },
  { id: 'payment', name: 'card', states: ['€0', '€600', '€0'] },
  { id: 'shipping', name: 'parcel', states: ['none', 'sent'] },
] as const;

const done: Readonly<Record<string, string>> = {
  reserve: 'The stock service reserves the bicycle.',
  charge: 'The payment service charges Ann €600.',
  ship: 'Shipping sends the parcel.',
  refund: 'A undoes the charge with a refund.',
  release: 'A undoes the reservation.',
};

/** How many calls each service has carried out. */
const countsAt = ({ events }: OrderRun, step: number): readonly number[] =>
  services.map(({ id }) => events.accesses.filter((one) => one.who === id && one.accepted && one.step <= step).length);

function callMarks(run: OrderRun, message: Message): LiveMarks {
  const { from, to, name, deliveredAt: at, endedIn } = message;
  if (from !== 'A') return { arrows: [arrowOf(message, delay, 'read', null)] };
  const access = run.events.accesses.find(({ step }) => step === endedIn);
  const arrows = [arrowOf(message, delay, access?.accepted ? 'write' : 'refused', 0)];
  if (at === null) return { arrows };
  if (access?.accepted) return { arrows, sentences: [{ at, text: done[name] ?? '', tone: 0 }] };
  const text = access
    ? 'Shipping refuses Ann’s address.'
    : 'The service knows the call’s key, and only repeats its answer.';
  const notes = [{ lane: to, at, hue: null, labels: [access ? 'refused' : 'known key'] }];
  return { arrows, notes, sentences: [{ at, text, tone: null }] };
}

function serviceMarks(run: OrderRun): readonly LiveMarks[] {
  return services.map(({ id, name, states }) => {
    const times = [0, ...run.events.accesses.flatMap(({ who, accepted, at }) => (who === id && accepted ? at : []))];
    const shown = times.map((at, count) => ({
      lane: id,
      at,
      hue: count === 1 ? 0 : null,
      labels: [states[count] ?? ''],
    }));
    const stranded = { lane: id, at: run.end, hue: null, labels: [`still ${states[1]}`, 'stuck'], isHarmed: true };
    const isStranded = run.outcome === 'harmed' && times.length === 2;
    return { lanes: [{ id, kind: 'store', name, hue: null }], states: isStranded ? [...shown, stranded] : shown };
  });
}

function faultMarks({ strikes, events, trace }: OrderRun, isSaved: boolean): readonly LiveMarks[] {
  const say = (at: number, text: string): LiveMarks => ({ sentences: [{ at, text, tone: null }] });
  const retries = trace.steps.filter(({ move }) => move.label.endsWith('no answer'));
  return [
    ...strikes.map(({ press, at }) => {
      if (press.id === 'drop') return lostReply('A', at);
      if (press.id === 'crash') return say(at, 'A crashes, and loses its memory.');
      const notes = [{ lane: 'shipping', at, hue: null, isFault: true, labels: ['fails'] }];
      return { ...say(at, 'From now on, shipping refuses new parcels.'), notes };
    }),
    ...retries.map(({ at }) => say(at.$at, 'The call times out, so A repeats it with the same key.')),
    ...events.crashes.map(({ restartedAt }) =>
      isSaved ? say(restartedAt ?? FOREVER, 'A restarts, reads its saved step and repeats that call.') : {},
    ),
  ];
}

/** `lines` has the line of code for each call. */
function statusesOf(run: OrderRun, lines: readonly number[]): readonly LiveStatus[] {
  return [run.trace.start, ...run.trace.steps.map(({ world }) => world)].map((world, index) => {
    const counts = countsAt(run, index - 1);
    const tone = run.trace.violations.some(({ step }) => step < index) ? 'broken' : null;
    const row = (name: string, at: 0 | 1 | 2): StakeRow => ({
      name,
      value: services[at].states[counts[at] ?? 0] ?? '',
      tone,
    });
    return {
      at: world.now.$at,
      lines: [lines[programState(world, 'A').line ?? -1] ?? null],
      stake: { title: 'Ann’s order', rows: [row('bike', 0), row('parcel', 2), row('paid', 1)] },
    };
  });
}

function endingOf(run: OrderRun, on: Readonly<Record<string, boolean>>): string {
  const [, paid, shipped] = countsAt(run, FOREVER);
  const hasCrashed = run.events.crashes.length > 0;
  if (run.outcome === 'harmed') {
    const harm = paid === 1 ? 'Ann has paid €600 for nothing.' : 'The bicycle stays reserved.';
    if (hasCrashed && !on.saved) return `A restarts and has forgotten the order. ${harm}`;
    if (on.transaction) return `The rollback reaches no other service. ${harm}`;
    return `${on.lock ? 'Unlocking undoes nothing.' : 'Nothing undoes the first two steps.'} ${harm}`;
  }
  if (hasCrashed && on.saved)
    return `A went on from its saved step, and Ann has her ${shipped ? 'bicycle' : '€600 back'}.`;
  if (!shipped) return `A undid both steps, so Ann has her €600 back.${on.saved ? '' : ' Now crash A halfway.'}`;
  if (!hasCrashed && run.strikes.some(({ press }) => press.id === 'drop'))
    return 'The retry had the same key, so Ann paid once and gets her bicycle.';
  return 'Ann paid once and gets her bicycle. Now fail shipping before its call.';
}

export const order: LiveDemo = {
  id: 'sagas',
  goal: 'Can you make Ann pay for nothing?',
  length: 26_000,
  switches: [
    { id: 'transaction', name: 'Transaction', forTry: 'alone' },
    { id: 'lock', name: 'Lock', forTry: 'alone' },
    { id: 'undo', name: 'Undo', isFor: 'a failed step' },
    { id: 'saved', name: 'Saved steps', isFor: 'a crash' },
  ],
  buttons: [
    {
      id: 'fail',
      name: 'Fail shipping',
      event: 'Shipping starts to fail',
      kind: 'start',
      node: 'shipping',
      usualAt: 7000,
    },
    { ...crash, usualAt: 7000, restartsAfter: 5000 },
    {
      id: 'drop',
      name: 'Drop reply',
      event: 'You drop a reply',
      kind: 'loss',
      node: 'A',
      from: services.map(({ id }) => id),
      usualAt: 7000,
    },
  ],
  safeWith: ['undo', 'saved'],
  design(on) {
    const { transaction, lock, undo = false, saved = false } = on;
    const save = saved ? '*saveStep()*; ' : '';
    const around = transaction
      ? ['*BEGIN*', '*ok ? COMMIT : ROLLBACK*']
      : lock
        ? ['*lock(order)*', '*unlock(order)*']
        : null;
    const steps = [`${save}reserve(key)`, `${save}charge(key)`, `${save}ok = ship(key)`];
    return {
      system: orderSystem({ compensates: undo, savesSteps: saved, delay, timeout }),
      code: around
        ? around.toSpliced(1, 0, 'reserve(key); charge(key)', 'ok = ship(key)')
        : [...steps, ...(undo ? [saved ? '*if (!ok) {saveStep(); undo()}*' : '*if (!ok) undo()*'] : [])],
      tell(run) {
        const [down] = downSpans(run.events, 'A');
        const work = { kind: 'believed', lane: 'A', hue: 0, from: 0, to: down?.from ?? run.end, labels: [] } as const;
        const worker: LiveMarks = {
          lanes: [{ id: 'A', kind: 'client', name: 'A', hue: 0 }],
          spans: [
            around ? { ...work, kind: 'held', labels: [lock ? 'A holds it' : 'A’s own transaction'] } : work,
            ...(down ? [down, { ...work, from: down.to, to: run.end }] : []),
          ],
          sentences: [{ at: 0, tone: 0, text: 'Worker A takes Ann’s order to three services.' }],
        };
        const calls = run.events.messages.map((message) => callMarks(run, message));
        return {
          ...merged([worker, ...serviceMarks(run), ...calls, ...faultMarks(run, saved)]),
          statuses: statusesOf(run, around ? [1, 1, 2] : [0, 1, 2, 3, 3]),
          ending: endingOf(run, on),
        };
      },
    };
  },
};
