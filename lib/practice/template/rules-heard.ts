// Turns what the grader heard in the learner's own words into points and findings.
import type { Heard, Hearing, Rubric } from '../rubric.ts';
import { isChosen, misfitOf } from './misfits.ts';
import type { Finding, Given } from './rule.ts';

/** The weight of a point without which the problem is not solved. */
const essential = 3;

const isSure = (heard: readonly Heard[], id: string): boolean => heard.some((one) => one.id === id && one.sure);

/** A fresh key for each retry is no idempotency key, whatever the answer calls it. */
function undonePoints({ mistakes }: Rubric, hearing: Hearing): string[] {
  return mistakes
    .filter(({ id, central }) => central && isSure(hearing.mistakes, id))
    .flatMap(({ fixedBy }) => fixedBy);
}

export function statedPoints(rubric: Rubric, hearing: Hearing): string[] {
  if (hearing.tooLittle) return [];
  const undone = undonePoints(rubric, hearing);
  return rubric.points.map(({ id }) => id).filter((id) => isSure(hearing.points, id) && !undone.includes(id));
}

/** The points that were written or chosen. */
export function coveredPoints(rubric: Rubric, { blanks, facts, hearing, stated }: Given): string[] {
  const undone = undonePoints(rubric, hearing);
  const chosen = Object.entries(facts.chosen).filter(
    ([id, choice]) => isChosen(choice, blanks) && !undone.includes(id),
  );
  return [...new Set([...stated, ...chosen.map(([id]) => id)])];
}

export function mistakeFindings({ mistakes }: Rubric, { hearing }: Given): Finding[] {
  return mistakes.flatMap(({ id, label, correction, lesson, central }): Finding[] => {
    const heard = hearing.mistakes.find((one) => one.id === id);
    if (!heard) return [];
    const about = {
      id: `mistake:${id}`,
      field: 'notes',
      why: correction,
      lesson,
      quote: heard.evidence[0]?.text,
    } as const;
    if (!heard.sure) return [{ ...about, severity: 'unsure', finding: `Did you mean this? ${label}.` }];
    return [{ ...about, severity: central ? 'wrong' : 'weak', finding: `${label}.` }];
  });
}

/** The essential points that the answer lacks, unless another finding already asks for them. */
export function gapFindings(rubric: Rubric, given: Given): Finding[] {
  const settled = [
    ...coveredPoints(rubric, given),
    ...undonePoints(rubric, given.hearing),
    ...(misfitOf(given)?.unless ?? []),
  ];
  return rubric.points
    .filter(({ id, weight }) => weight === essential && !settled.includes(id))
    .map(({ id, label, ask, advice, lesson }): Finding => {
      const quote = given.hearing.points.find((one) => one.id === id)?.evidence[0]?.text;
      const about = { id: `gap:${id}`, field: 'notes', why: advice, lesson } as const;
      return quote === undefined
        ? { ...about, severity: 'weak', finding: `You leave this open: ${ask}` }
        : { ...about, severity: 'unsure', finding: `Did you say this? ${label}.`, quote };
    });
}
