// One number for an answer. Points and mistakes count by how surely they were heard, so half a point earns something.
import type { Rubric } from '../rubric.ts';

/** The share of the score for resembling well-marked answers. It credits a right design that the rubric lacks. */
const impressionShare = 0.3;
/** The share of the score that the worst mistake takes away. */
const cost = { central: 0.65, lesser: 0.25 } as const;
/** Any text reaches this confidence by chance. */
const noise = 0.15;

export function scoreOf({ points, mistakes }: Rubric, confidence: (id: string) => number, impression: number): number {
  const possible = points.reduce((sum, { weight }) => sum + weight, 0);
  const covered =
    points.reduce((sum, { id, weight }) => sum + weight * Math.max(0, (confidence(id) - noise) / (1 - noise)), 0) /
    possible;
  const lost = Math.max(
    0,
    ...mistakes.map(({ id, central }) => confidence(id) * (central ? cost.central : cost.lesser)),
  );
  // Fluent talk about something else makes no impression.
  const relevance = Math.max(...[...points, ...mistakes].map(({ id }) => confidence(id)));
  const earned = (1 - impressionShare) * covered ** 0.75 + impressionShare * impression * relevance;
  return Math.round(1000 * earned * (1 - lost)) / 1000;
}
