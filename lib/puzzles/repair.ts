// A system to repair: a standard experiment that breaks, the properties that must hold, and a few knobs with a few
// settings each. A setting changes the choices of the experiment, so every combination is an experiment that the engine
// can judge.
import { type Choices, type Experiment, experiment, type PropertyId } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';

/** The name in links, if it is not made from the label. Set it when you reword a label, to keep links working. */
type Linked = { readonly slug?: string };

export type RepairSetting = Linked & { readonly label: string; readonly change: Partial<Choices> };
export type Knob = Linked & { readonly name: string; readonly settings: readonly RepairSetting[] };
export type RepairPuzzle = {
  readonly id: string;
  readonly title: string;
  readonly story: string;
  /** Its promises, as a task. */
  readonly goal: string;
  /** All of them must hold, and a client must be able to finish. */
  readonly promises: readonly PropertyId[];
  readonly base: Choices;
  readonly knobs: readonly Knob[];
  /** The opening settings, which break a property. */
  readonly broken: Picks;
  /** Slug of the lesson that explains it. */
  readonly lesson: string;
  /** The people and the money of that lesson. */
  readonly scene?: SceneWords;
};

/** The index of the chosen setting for each knob. */
export type Picks = readonly number[];

export function choicesWith({ base, knobs }: RepairPuzzle, picks: Picks): Choices {
  let choices = base;
  for (const [at, { settings }] of knobs.entries()) {
    const { options = {}, ...change } = settings[picks[at] ?? 0]?.change ?? {};
    choices = { ...choices, ...change, options: { ...choices.options, ...options } };
  }
  return choices;
}

export function repaired(puzzle: RepairPuzzle, picks: Picks, promise: PropertyId): Experiment {
  return experiment(choicesWith(puzzle, picks), promise);
}

export function allPicks({ knobs }: RepairPuzzle): readonly Picks[] {
  return knobs.reduce<readonly Picks[]>(
    (known, { settings }) => known.flatMap((picks) => settings.map((_, at) => [...picks, at])),
    [[]],
  );
}

/** Whether there is an existing setting for each knob. */
export function arePicks({ knobs }: RepairPuzzle, picks: Picks): boolean {
  return picks.length === knobs.length && picks.every((pick, at) => knobs[at]?.settings[pick] !== undefined);
}
