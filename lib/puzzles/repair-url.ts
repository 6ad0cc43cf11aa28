// The settings of a repair in an address: `?lease=15-ms&before-the-write=look-at-the-clock-still-mine`. Knobs and
// settings have the names that the page shows, unless they have a `slug`. Only settings that differ from the opening
// ones are written.
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import type { Knob, Picks, RepairPuzzle, RepairSetting } from './repair.ts';

type FromRepairQuery =
  /** Null if the address changes no setting. */
  { readonly kind: 'picks'; readonly picks: Picks | null } | { readonly kind: 'bad'; readonly why: string };

export function slugOf(named: Knob | RepairSetting): string {
  if (named.slug !== undefined) return named.slug;
  return ('name' in named ? named.name : named.label)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
}

export function picksToPairs({ knobs, broken }: RepairPuzzle, picks: Picks): readonly string[] {
  return knobs.flatMap((knob, at) => {
    const setting = knob.settings[picks[at] ?? 0];
    return setting && picks[at] !== broken[at] ? [`${slugOf(knob)}=${slugOf(setting)}`] : [];
  });
}

export function picksFromQuery({ knobs, broken }: RepairPuzzle, query: DemoQuery): FromRepairQuery {
  const picks = [...broken];
  let turned = false;
  for (const [at, knob] of knobs.entries()) {
    const text = query[slugOf(knob)];
    if (text === undefined) continue;
    if (typeof text !== 'string') return { kind: 'bad', why: `The link sets “${knob.name}” twice.` };
    const pick = knob.settings.findIndex((setting) => slugOf(setting) === text);
    if (pick < 0) return { kind: 'bad', why: `The link has an unknown value for “${knob.name}”.` };
    picks[at] = pick;
    turned = true;
  }
  return { kind: 'picks', picks: turned ? picks : null };
}
