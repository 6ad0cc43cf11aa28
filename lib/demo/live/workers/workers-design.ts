// Makes a live demo's design from a scene with two workers.
import { withDelays } from '#lib/lock/index.ts';
import type { LiveDesign } from '../live-demo.ts';
import { merged } from '../marks.ts';
import { pictureOf } from './picture.ts';
import { endingOf, sentencesOf } from './sentences.ts';
import { statusesOf } from './statuses.ts';
import type { WorkersScene } from './workers-scene.ts';

export function workersDesign(scene: WorkersScene): LiveDesign {
  return {
    system: withDelays(scene.system, scene.delayOf),
    code: scene.code.map(([text]) => text),
    tell: (run) => {
      const marks = merged([pictureOf(scene, run), scene.marks?.(run) ?? {}]);
      return {
        ...marks,
        sentences: sentencesOf(scene, run, marks.spans),
        statuses: statusesOf(scene, run),
        ending: endingOf(scene, run),
      };
    },
  };
}
