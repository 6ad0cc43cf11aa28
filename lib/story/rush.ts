// A run with more buyers than there is room for lanes. Each app server gets one lane, which counts what its buyers did.
// Places are steps, since everything happens within a few milliseconds.
import { chronicle, type Scenario, type Trace } from '#lib/lock/index.ts';
import { placeLabels } from './place-labels.ts';
import { type Bar, barHeight, gutter, minWidth, type Story, type StoryLane } from './story.ts';

export const maxLaneClients = 8;

export type Rush = { readonly picture: Story; readonly tickets: { readonly sold: number; readonly buyers: number } };

const laneY = (index: number): number => 26 + 40 * index;

/** The last part of the width stays free for the store's last state. */
export const rushPlaceOf = ({ steps }: Trace, step: number): number =>
  gutter + (0.5 * step) / Math.max(1, steps.length);

/** After `cursor` steps. */
export function rushAt({ clients, groups }: Scenario, trace: Trace, cursor: number): Rush {
  const { accesses, endings } = chronicle({ ...trace, steps: trace.steps.slice(0, cursor) });
  const accepted = accesses.filter((access) => access.accepted);
  const sales = accepted.filter(({ what }) => what === 'write');
  const x = (step: number): number => rushPlaceOf(trace, step);
  const servers = Object.values(groups ?? { all: Object.keys(clients) }).map((ids, hue) => {
    const own = accepted.filter(({ who }) => ids.includes(who));
    const reads = own.filter(({ what }) => what === 'read');
    const writes = own.filter(({ what }) => what === 'write');
    const away = endings.filter(({ who, outcome }) => ids.includes(who) && outcome !== 'done').length;
    const text = `${reads.length} read, ${writes.length} sold${away > 0 ? `, ${away} turned away` : ''}`;
    return { hue, y: laneY(hue), text, firsts: [...reads.slice(0, 1), ...writes.slice(0, 1)] };
  });
  const storeY = laneY(servers.length);
  const isBroken = sales.length > 1;
  const lane = (kind: StoryLane['kind'], name: string, hue: number | null, y: number): StoryLane => {
    return { kind, name, hue, y, height: barHeight };
  };
  const sold = sales[Math.min(1, sales.length - 1)];
  const soldAt = sold ? x(sold.step) : 1;
  const state = { hue: null, y: storeY, height: barHeight, left: null };
  const states: Bar[] = [{ ...state, kind: 'state', from: gutter, to: sales[0] ? x(sales[0].step) : 1 }];
  if (sales[0]) states.push({ ...state, kind: 'state', hue: 0, from: x(sales[0].step), to: 1 });
  if (isBroken) states.push({ ...state, kind: 'harmed', from: soldAt, to: 1 });
  const picture: Story = {
    height: storeY + barHeight / 2 + 2,
    origin: gutter,
    now: cursor < trace.steps.length ? x(cursor) : 1,
    lanes: [...servers.map(({ hue, y }) => lane('client', 'ABCD'[hue]!, hue, y)), lane('store', '', null, storeY)],
    bars: [],
    states,
    ahead: [],
    flights: [],
    arrows: servers.flatMap(({ hue, y, firsts }) =>
      firsts.map(({ what, step }) => ({ kind: what, hue, from: { x: x(step), y }, to: { x: x(step), y: storeY } })),
    ),
    faults: [],
    labels: placeLabels(minWidth, [
      { labels: ['seat'], hue: null, tone: 'muted', spots: [{ x: 0, y: storeY, side: 0 }] },
      {
        labels: sold ? [isBroken ? `sold ${sales.length} times` : 'sold once'] : [],
        hue: null,
        tone: isBroken ? 'inverse' : 'strong',
        spots: [{ x: soldAt, y: storeY, side: 1 }],
      },
      { labels: ['free'], hue: null, tone: 'strong', spots: [{ x: gutter, y: storeY, side: 1 }] },
      ...servers.map(({ hue, y, text }) => ({ labels: [text], hue, spots: [{ x: 1, y: y - 14, side: -1 } as const] })),
    ]).labels,
    ending: { x: 1, seconds: 0, isBroken },
    captions: servers.map(({ hue, text }) => ({
      at: 1,
      seconds: 0,
      tone: hue,
      words: `Server ${'ABCD'[hue]}: ${text}.`,
    })),
  };
  return { picture, tickets: { sold: sales.length, buyers: Object.keys(clients).length } };
}
