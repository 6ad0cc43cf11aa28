// The registry of engines: one file and one line each. The others are compared with the first.
import type { Engine } from './engine.ts';
import { ours, oursShortest, oursWarm } from './ours.ts';
import { spinFast, spinQuick, spinShortest } from './spin.ts';

export const engines: readonly [Engine, ...Engine[]] = [
  ours,
  oursShortest,
  oursWarm,
  spinQuick,
  spinFast,
  spinShortest,
];
