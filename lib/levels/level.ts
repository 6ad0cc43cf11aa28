// A break level names a property and asks for a run that breaks it. The engine computes the best answer. Levels are
// made on the server and in tests, which have every lock; a page gets the finished level as plain data.
import { type Choices, experiment, type PropertyId, type Scenario } from '#lib/lock/index.ts';

export type BreakLevel = {
  readonly id: string;
  readonly title: string;
  readonly story: string;
  /** What to achieve, in everyday words. */
  readonly goal: string;
  readonly breaks: PropertyId;
  /** With the allowed faults. It only claims the level's own property, so that the picture marks nothing else. */
  readonly scenario: Scenario;
  /** A nudge, then the moment that matters. The third hint, the next move, is searched from the learner's place. */
  readonly hints: readonly [string, string];
  /** Slug of the lesson that explains it. */
  readonly lesson: string;
};

type LevelText = Omit<BreakLevel, 'scenario'>;

/** A level on a scenario of the course, without its script. */
export function levelOn(scenario: Scenario, level: LevelText): BreakLevel {
  const { script: _script, states: _states, searchOn: _searchOn, ...rest } = scenario;
  const { id, title, lesson, story, breaks } = level;
  const bare: Scenario = { ...rest, id: `level ${id}`, title, lesson, point: story, expect: { [breaks]: 'holds' } };
  return { ...level, scenario: bare };
}

/** A level on a standard experiment. Conflicting choices are an author's mistake and throw. */
export function levelOf(choices: Choices, level: LevelText): BreakLevel {
  const asked = experiment(choices, level.breaks);
  if (asked.kind === 'refused') throw new Error(`level '${level.id}': ${asked.why}`);
  return levelOn(asked.scenario, level);
}

export type ListedLevel = {
  readonly id: string;
  readonly title: string;
  /** What the learner should do. */
  readonly goal: string;
  readonly href: string;
};
