// What an answer lacks for the lowest level that it does not reach yet.
import { type Level, levels, type Point, type Rubric } from './rubric.ts';

export type Missing = { readonly level: Level; readonly points: readonly Point[] };

/** The most important point comes first. Null if the answer has every point. */
export function missingForNextLevel(rubric: Rubric, metIds: readonly string[]): Missing | null {
  const missing = rubric.points.filter(({ id }) => !metIds.includes(id)).sort((a, b) => b.weight - a.weight);
  const level = levels.find((one) => missing.some((point) => point.level === one));
  return level ? { level, points: missing.filter((point) => point.level === level) } : null;
}
