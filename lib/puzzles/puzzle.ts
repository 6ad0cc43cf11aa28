// A break puzzle names a property and asks for a run that breaks it. The engine computes the best answer. Puzzles are
// made on the server and in tests, which have every lock; a page gets the finished puzzle as plain data.
import { lessonTokens } from '#lib/demo/wording.ts';
import { type Choices, experiment, type PropertyId, type Scenario } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';

export type BreakPuzzle = {
  readonly id: string;
  readonly title: string;
  readonly story: string;
  /** What to achieve, in everyday words. */
  readonly goal: string;
  readonly breaks: PropertyId;
  /** With the allowed faults. It only claims the puzzle's own property, so that the picture marks nothing else. */
  readonly scenario: Scenario;
  /** A nudge, then the moment that matters. The third hint, the next move, is searched from the learner's place. */
  readonly hints: readonly [string, string];
  /** Slug of the lesson that explains it. */
  readonly lesson: string;
};

/** `scene` has the people and the money of the lesson. */
type PuzzleText = Omit<BreakPuzzle, 'scenario'> & { readonly scene?: SceneWords };

/** A puzzle on a scenario of the course, without its script. */
export function puzzleOn(scenario: Scenario, { scene, ...puzzle }: PuzzleText): BreakPuzzle {
  const { script: _script, states: _states, searchOn: _searchOn, ...rest } = scenario;
  const { id, title, lesson, story, breaks } = puzzle;
  const words = { ...scenario.words, ...lessonTokens, ...scene };
  const bare: Scenario = {
    ...rest,
    words,
    id: `puzzle ${id}`,
    title,
    lesson,
    point: story,
    expect: { [breaks]: 'holds' },
  };
  return { ...puzzle, scenario: bare };
}

/** A puzzle on a standard experiment. Conflicting choices are an author's mistake and throw. */
export function puzzleOf(choices: Choices, puzzle: PuzzleText): BreakPuzzle {
  const asked = experiment(choices, puzzle.breaks);
  if (asked.kind === 'refused') throw new Error(`puzzle '${puzzle.id}': ${asked.why}`);
  return puzzleOn(asked.scenario, puzzle);
}
