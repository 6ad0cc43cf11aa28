// A run with more buyers than there is room for lanes. Each app server gets one lane, which counts what its buyers did.
// Places are steps, since everything happens within a few milliseconds.
import { chronicle, type Scenario, type Trace } from '#lib/lock/index.ts';
import { barHeight, fontPx, type Story, type StoryLane } from './story.ts';
import { widthOf } from './text-width.ts';

export const maxLaneClients = 8;

export type Rush = { readonly picture: Story; readonly tickets: { readonly sold: number; readonly buyers: number } };

const laneY = (index: number): number => 32 + 44 * index;

/** After `cursor` steps. */
export function rushAt({ clients, groups }: Scenario, trace: Trace, cursor: number): Rush {
  const { accesses, endings } = chronicle({ ...trace, steps: trace.steps.slice(0, cursor) });
  const accepted = accesses.filter((access) => access.accepted);
  const sales = accepted.filter(({ what }) => what === 'write');
  const x = (step: number): number => 0.3 + (0.65 * step) / Math.max(1, trace.steps.length);
  const servers = Object.values(groups ?? { all: Object.keys(clients) }).map((ids, hue) => {
    const own = accepted.filter(({ who }) => ids.includes(who));
    const reads = own.filter(({ what }) => what === 'read');
    const writes = own.filter(({ what }) => what === 'write');
    const away = endings.filter(({ who, outcome }) => ids.includes(who) && outcome !== 'done').length;
    const text = `${reads.length} read, ${writes.length} sold${away > 0 ? `, ${away} turned away` : ''}`;
    return { hue, y: laneY(hue), text, firsts: [...reads.slice(0, 1), ...writes.slice(0, 1)] };
  });
  const storeY = laneY(servers.length);
  const lane = { number: null, height: barHeight };
  const isBroken = sales.length > 1;
  const picture: Story = {
    height: storeY + barHeight,
    lanes: [
      ...servers.map(
        ({ hue, y }): StoryLane => ({ ...lane, kind: 'client', name: `server ${'ABCD'[hue]}`, hue, y, nameY: y }),
      ),
      { ...lane, kind: 'store', name: 'seat 14A', hue: null, y: storeY, nameY: storeY },
    ],
    bars: [],
    arrows: servers.flatMap(({ hue, y, firsts }) =>
      firsts.map(({ what, step }) => ({ kind: what, hue, from: { x: x(step), y }, to: { x: x(step), y: storeY } })),
    ),
    faults: [],
    labels: servers.map(({ hue, y, text }) => {
      return {
        text,
        hue,
        x: 0.6,
        y: y - 17,
        width: widthOf(text) / fontPx,
        shift: 0,
        pointsTo: null,
        since: 0,
        isEnding: false,
      };
    }),
    states: [
      { since: 0, text: ['free', 'sold once'][sales.length] ?? `sold ${sales.length} times`, isHarmed: isBroken },
    ],
    ending: { x: 1, y: storeY, isBroken, isAtStore: true },
    cursor: null,
    captions: servers.map(({ hue, text }) => ({ at: 1, words: `Server ${'ABCD'[hue]}: ${text}.` })),
  };
  return { picture, tickets: { sold: sales.length, buyers: Object.keys(clients).length } };
}
