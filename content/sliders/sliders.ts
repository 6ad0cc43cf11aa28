// The runs in which a reader drags a length, by the id that `<Demo drag="…">` names. The engine plays every stop, and
// the sentence under the picture is read from that run. The page carries every picture, so keep to about ten stops.
// The stop that a slider opens at must agree with the demo's prediction.

import { statement } from '#content/scenarios/catalogue/scenes.ts';
import { plain, standard } from '#content/scenarios/programs/standard.ts';
import type { Slider, SliderRun } from '#lib/demo/slider.ts';
import { type Choices, FOREVER, type Ms, type Scenario } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';
import { shortDuration } from '#lib/units.ts';

const second = 1000;
const inWords = (length: Ms): string => shortDuration(Math.round(length / second));

/** Two clients each add 1. B asks for the lock again every second, of which the round trip takes 2 ms. */
const inSeconds: Choices = { ...plain, ttl: 30 * second, patience: FOREVER, options: { retry: [998, 998] } };

function scenarioOf(choices: Choices, words: SceneWords): Scenario {
  const header = { id: 'slider', title: '', lesson: 'none', point: '', states: 0, script: [], words };
  return standard(choices, { ...header, expect: { 'no-lost-update': 'holds' } });
}

const work = 20 * second;

const report: SceneWords = {
  client: 'worker',
  store: 'Ann’s report',
  busy: 'renders for',
  writes: 'saves it',
  withReads: false,
  harm: { 'no-lost-update': 'two ran at once' },
};

const lease: Slider = {
  title: `A renders for ${inWords(work)}, saves, and crashes`,
  label: 'Drag the lease',
  lengths: [5, 10, 15, 30, 60, 120, 300].map((seconds) => seconds * second),
  opensAt: 30 * second,
  setUp: (ttl) => ({
    scenario: scenarioOf(
      { ...inSeconds, ttl, hold: work, recheck: false, faults: [{ kind: 'crash', atMost: 1, target: 'A' }] },
      report,
    ),
    after: 'deliver store→A: written 1',
    fault: 'crash A',
  }),
  tell({ events: { leases, crashes }, losesWrite }: SliderRun): string {
    const [ofA, ofB] = leases;
    if (losesWrite) {
      return `The lease ends after ${inWords(ofA!.until - ofA!.from)}, while A still works. B gets in, and two workers run at once.`;
    }
    return `One worker runs at a time. After A’s crash, B waits ${inWords(ofB!.from - crashes[0]!.at)} for the lease to end.`;
  },
};

const pause: Slider = {
  title: `A pauses while it holds a ${inWords(inSeconds.ttl)} lease`,
  label: 'Drag the pause',
  lengths: [5, 15, 25, 35, 60].map((seconds) => seconds * second),
  opensAt: 60 * second,
  safeguard: 'The database checks tokens',
  setUp: (lasts, isGuarded) => ({
    scenario: scenarioOf(
      {
        ...inSeconds,
        fence: isGuarded ? 'writes' : 'none',
        faults: [{ kind: 'pause', atMost: 1, target: 'A', lasts }],
      },
      statement,
    ),
    after: 'A: still mine?',
    fault: `pause A for ${lasts} ms`,
  }),
  tell({ events: { accesses }, losesWrite }: SliderRun): string {
    if (losesWrite) return 'A wakes up without the lock. Nothing checks its late write, so it overwrites B’s total.';
    return accesses.some(({ accepted }) => !accepted)
      ? 'A wakes up without the lock, but the database has seen B’s higher token and refuses A’s write.'
      : 'A wakes up before its lease ends, so it writes first and no write is lost.';
  },
};

export const sliders = { lease, pause } as const;
