// The result of `npm run grade`, as data and as text.
import { missingForNextLevel } from '#lib/practice/next-level.ts';
import type { Evidence, Heard, Hearing, Level, Rubric } from '#lib/practice/rubric.ts';

type Entry = { readonly id: string; readonly label: string; readonly evidence: readonly Evidence[] };

export type Report = {
  readonly score: number;
  readonly points: readonly (Entry & { readonly met: boolean })[];
  readonly misconceptions: readonly (Entry & { readonly correction: string })[];
  /** The ids of all points that are not met. */
  readonly missing: readonly string[];
  /** What the site would ask the learner about. */
  readonly doubtful: readonly (Entry & { readonly kind: 'point' | 'misconception' })[];
  readonly nextLevel: { readonly level: Level; readonly advice: readonly string[] } | null;
};

export function reportOf(rubric: Rubric, hearing: Hearing): Report {
  const heard: readonly Heard[] = [...hearing.points, ...hearing.mistakes];
  const entry = ({ id, label }: Omit<Entry, 'evidence'>, sure: boolean): Entry => ({
    id,
    label,
    evidence: heard.find((one) => one.id === id && one.sure === sure)?.evidence ?? [],
  });
  const isHeard = ({ evidence }: Entry) => evidence.length > 0;
  const points = rubric.points.map((point) => entry(point, true)).map((point) => ({ ...point, met: isHeard(point) }));
  const next = missingForNextLevel(
    rubric,
    points.filter(isHeard).map(({ id }) => id),
  );
  return {
    score: hearing.score,
    points,
    misconceptions: rubric.mistakes.map((one) => ({ ...entry(one, true), correction: one.correction })).filter(isHeard),
    missing: points.filter(({ met }) => !met).map(({ id }) => id),
    doubtful: [
      ...rubric.points.map((one) => ({ ...entry(one, false), kind: 'point' as const })),
      ...rubric.mistakes.map((one) => ({ ...entry(one, false), kind: 'misconception' as const })),
    ].filter(isHeard),
    nextLevel: next && { level: next.level, advice: next.points.map(({ advice }) => advice) },
  };
}

/** Control characters are left out, so that an answer cannot send commands to the terminal. */
const quotes = ({ evidence }: Entry): string[] =>
  evidence.map(({ text }) => `  “${text.replace(/[\s\p{Cc}]+/gu, ' ')}”`);

export function reportText({ score, points, misconceptions, doubtful, nextLevel }: Report): string {
  return [
    `Score: ${Math.round(score * 100)} of 100`,
    ...points.flatMap((one) => (one.met ? [`Heard: ${one.label}`, ...quotes(one)] : [])),
    ...misconceptions.flatMap((one) => [`Wrong: ${one.label}`, ...quotes(one), `  ${one.correction}`]),
    ...doubtful.flatMap((one) => [`Did you say this? ${one.label}`, ...quotes(one)]),
    ...(nextLevel ? [`Missing for ${nextLevel.level}:`, ...nextLevel.advice.map((advice) => `  ${advice}`)] : []),
  ].join('\n');
}
