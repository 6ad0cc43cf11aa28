// Makes a live demo's design from a scene with two workers.
import { withDelays } from '#lib/lock/index.ts';
import type { LiveDesign } from '../live-demo.ts';
import { merged } from '../marks.ts';
import { lockMarks } from './lock-marks.ts';
import { endingOf, sentencesOf } from './sentences.ts';
import { statusesOf } from './statuses.ts';
import { storeMarks } from './store-marks.ts';
import { twoBelievers, workerMarks } from './worker-marks.ts';
import { type WorkersScene, workers } from './workers-scene.ts';

export function workersDesign(scene: WorkersScene): LiveDesign {
  const cast = workers.filter((who) => who in scene.system.scenario.clients);
  return {
    system: withDelays(scene.system, scene.delayOf),
    code: scene.code.map(([text]) => text),
    tell: (run) => {
      const marks = merged([
        twoBelievers(run),
        ...lockMarks(scene, run),
        ...cast.flatMap((who) => workerMarks(scene, run, who)),
        ...storeMarks(scene, run),
      ]);
      return {
        ...marks,
        sentences: sentencesOf(scene, run, marks.spans),
        statuses: statusesOf(scene, run),
        ending: endingOf(scene, run),
      };
    },
  };
}
