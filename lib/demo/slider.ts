// A run with one length that the reader drags, such as a pause. The engine plays it once for each stop.
import { type Chronicle, chronicle, compile, type Ms, type Scenario, scriptOf, type Trace } from '#lib/lock/index.ts';
import { type DemoStory, storyWithWrites } from './story.ts';
import { continueNaturally } from './trace-of.ts';

export type SliderRun = { readonly trace: Trace; readonly events: Chronicle; readonly losesWrite: boolean };

export type Slider = {
  readonly title: string;
  readonly label: string;
  readonly lengths: readonly Ms[];
  readonly opensAt: Ms;
  /** The label of a check that the reader can switch off. */
  readonly safeguard?: string;
  /** All moves are the natural ones, except for `fault`, which follows the move `after`. */
  setUp(
    length: Ms,
    isGuarded: boolean,
  ): { readonly scenario: Scenario; readonly after: string; readonly fault: string };
  /** What happened, in a sentence or two. */
  tell(run: SliderRun): string;
};

export type Stop = SliderRun & { readonly story: DemoStory; readonly happened: string };

export function playStop(slider: Slider, length: Ms, isGuarded: boolean): Stop {
  const { scenario, after, fault } = slider.setUp(length, isGuarded);
  const system = compile(scenario);
  const undisturbed = scriptOf(continueNaturally(system, []));
  const before = undisturbed.slice(0, undisturbed.indexOf(after) + 1);
  const script = [...before, fault];
  const trace = continueNaturally(system, script);
  if (before.length === 0 || !scriptOf(trace).includes(fault)) throw new Error(`“${fault}” cannot follow “${after}”`);
  const run = { trace, events: chronicle(trace, system), losesWrite: trace.broken.includes('no-lost-update') };
  return { ...run, story: storyWithWrites({ ...scenario, script }), happened: slider.tell(run) };
}
