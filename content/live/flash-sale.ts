// Chapter 11: a crowd at the stock row. A sale holds the row for 5 ms, and a Redis lock adds two round trips to that.
import type { LiveDemo, LiveStatus, PressedRun } from '#lib/demo/live/live-demo.ts';
import { type LiveMarks, merged } from '#lib/demo/live/marks.ts';
import { type Ms, type SaleState, saleSystem } from '#lib/lock/index.ts';
import type { TimedSentence } from '#lib/story/clock/timeline.ts';

const poolSize = 20;
const timeoutSeconds = 3;
const buyers = 100;
const surges = { crowd: 1000, rush: 9000 };

type Sample = SaleState & { readonly at: Ms; readonly busy: number; readonly isDown: boolean };

const digits = (count: number): string => String(count).replace(/\B(?=\d{3}$)/, ',');

function samplesOf({ trace: { start, steps, violations } }: PressedRun): readonly Sample[] {
  return [start, ...steps.map(({ world }) => world)].map(({ now, nodes }, index) => {
    const state = nodes.shop?.memory as SaleState;
    const busy = state.load.atRows.reduce((sum, count) => sum + count, 0);
    return { ...state, at: now.$at, busy, isDown: violations.some(({ step }) => step < index) };
  });
}

function stateLane(samples: readonly Sample[], id: string, labelsOf: (sample: Sample) => readonly string[]): LiveMarks {
  const states = samples
    .map((sample) => ({ lane: id, hue: null, at: sample.at, labels: labelsOf(sample), isHarmed: sample.isDown }))
    .filter(({ labels }, at, all) => labels[0] !== all[at - 1]?.labels[0]);
  return { lanes: [{ id, kind: 'store', name: id, hue: null }], states };
}

type Gauge = { readonly id: string; readonly hue: number; readonly full: number; readonly unit: string };

function levelLane(
  samples: readonly Sample[],
  { id, hue, full, unit }: Gauge,
  countOf: (sample: Sample) => number,
): LiveMarks {
  const levels = samples.map((sample) => ({ at: sample.at, level: countOf(sample) / full }));
  return {
    lanes: [{ id, kind: 'store', name: id, hue: null }],
    spans: [{ kind: 'level', lane: id, hue, from: 0, to: samples.at(-1)?.at ?? 0, labels: [], levels }],
    hands: samples.map((sample) => ({
      lane: id,
      hue,
      at: sample.at,
      labels: countOf(sample) > 0 ? [`${digits(countOf(sample))} ${unit}`] : [],
    })),
  };
}

function statusOf({ at, busy, load, isDown }: Sample): LiveStatus {
  const tone = isDown ? 'broken' : null;
  const rows = [
    { name: 'pool free', value: `${poolSize - busy}`, tone },
    { name: 'page waits', value: `${load.pages.length} s`, tone },
    { name: 'site', value: isDown ? 'down' : 'up', tone },
  ] as const;
  return { at, lines: [], stake: { title: 'The whole shop', rows } };
}

export const flashSale: LiveDemo = {
  id: 'scale',
  goal: 'Can you bring the whole shop down?',
  length: 20_000,
  switches: [
    { id: 'lock', name: 'Redis lock', forTry: 'alone' },
    { id: 'split', name: 'Split stock', isFor: '1,000 buyers' },
    { id: 'room', name: 'Waiting room', isFor: '9,000 buyers' },
  ],
  buttons: Object.entries(surges).map(([id, count]) => ({
    id,
    name: `Send ${digits(count)} a second`,
    event: `${digits(count)} buyers a second come`,
    kind: 'start',
    node: 'shop',
    timer: id,
    usualAt: 3000,
  })),
  safeWith: ['room'],
  design({ lock, split, room }) {
    const rows = split ? 10 : 1;
    const turnsPerSecond = lock ? 160 : 200;
    const admits = room ? 150 * rows : null;
    const serves = `${split ? 'Ten rows serve' : lock ? 'The lock serves' : 'The stock row serves'} ${digits(rows * turnsPerSecond)} buyers a second`;
    function sentenceOf({ coming, inRoom, load }: Sample, before: Sample | undefined): string | undefined {
      if (coming !== before?.coming) return `${serves}, and ${digits(coming)} come.`;
      if (inRoom > 0 && before.inRoom === 0) return `The waiting room lets in only ${digits(admits ?? 0)} a second.`;
      if (load.queued > 0 && before.load.queued === 0)
        return 'Each buyer keeps a connection while it waits. The pool is full.';
      return load.pages.length > 0 && before.load.pages.length === 0
        ? 'Now every other page queues for a connection too.'
        : undefined;
    }
    return {
      system: saleSystem({ rows, poolSize, turnsPerSecond, admits, buyers, surges, timeoutSeconds, seconds: 8 }),
      code: [
        ...(room ? [`*admitPerSecond(${admits})*`] : []),
        'db = pool.connect()',
        lock ? '*locked*(() => db.sell(row))' : `db.sell(${split ? '*oneOfTenRows*' : 'row'})`,
        'db.release()',
      ],
      tell(run) {
        const samples = samplesOf(run);
        const sentences = samples.flatMap((sample, index): TimedSentence | [] => {
          const text = sentenceOf(sample, samples[index - 1]);
          return text ? { at: sample.at, text, tone: null } : [];
        });
        const longest = Math.max(poolSize, ...samples.flatMap(({ inRoom, load }) => [inRoom, load.queued]));
        let ending = `${serves}, which is enough. Now send more.`;
        if (samples.some(({ inRoom }) => inRoom > 0))
          ending = 'The crowd waits outside and holds no connections, so the shop stays up.';
        if (run.outcome === 'harmed') ending = 'Waiting buyers hold every connection, so all other pages time out too.';
        const marks = merged([
          stateLane(samples, 'buyers', ({ coming }) => [`${digits(coming)} a second`, digits(coming)]),
          room
            ? levelLane(samples, { id: 'room', hue: 0, full: longest, unit: 'outside' }, ({ inRoom }) => inRoom)
            : {},
          levelLane(samples, { id: 'queue', hue: 1, full: longest, unit: 'wait' }, ({ load }) => load.queued),
          levelLane(samples, { id: 'pool', hue: 1, full: poolSize, unit: `of ${poolSize} in use` }, ({ busy }) => busy),
          stateLane(samples, 'site', ({ isDown, load }) => [isDown ? 'down' : load.pages.length > 0 ? 'slow' : 'up']),
        ]);
        return { ...marks, sentences, statuses: samples.map(statusOf), ending };
      },
    };
  },
};
