// Finds what is right, weak or wrong in a filled template. The rules judge the choices against the question's facts,
// and the grader judges the learner's own words.
import { misfitFindings, misfitOf } from './misfits.ts';
import type { Finding, Given, Hear, Problem, Rule, Severity } from './rule.ts';
import { costRules } from './rules-cost.ts';
import { fencingRules } from './rules-fencing.ts';
import { coveredPoints, gapFindings, mistakeFindings, statedPoints } from './rules-heard.ts';
import { lockRules } from './rules-lock.ts';
import { timeRules } from './rules-time.ts';
import { wordRules } from './rules-words.ts';
import { type Blanks, lockKind, writtenText } from './template.ts';

export const rules: readonly Rule[] = [...costRules, ...lockRules, ...wordRules, ...timeRules, ...fencingRules];

export type Judgement = {
  /** Most severe first. */
  readonly findings: readonly Finding[];
  /** The ids of the points that the answer earns. */
  readonly points: readonly string[];
};

const order: Readonly<Record<Severity, number>> = { wrong: 0, weak: 1, unsure: 2, good: 3 };

export const isFault = ({ severity }: Finding): boolean => severity === 'wrong' || severity === 'weak';

function givenOf(blanks: Blanks, problem: Problem, hear: Hear): Given {
  const { facts, words, model } = problem;
  const text = writtenText(blanks);
  const hearing = hear(text);
  const stated = statedPoints(problem, hearing);
  return {
    blanks,
    facts,
    model,
    resource: words.resource ?? 'the resource',
    kind: lockKind(blanks.lock),
    text,
    hearing,
    stated,
    tooLittle: (['check', 'reason'] as const).filter((name) => blanks[name] !== '' && hear(blanks[name]).tooLittle),
    backstop: facts.backstop.some((id) => stated.includes(id)),
  };
}

function ruleFindings(given: Given): Finding[] {
  return rules.flatMap(({ check, ...rule }) => {
    const hit = check(given);
    return hit === null ? [] : [{ ...rule, ...hit }];
  });
}

/** False approval is worse than none: praise needs a point in the learner's words, and no sign of failure. */
function deservesPraise({ mistakes }: Problem, given: Given, found: readonly Finding[]): boolean {
  const isCentral = (id: string) => mistakes.some((one) => one.id === id && one.central);
  const hasMistake = given.hearing.mistakes.some(({ id, sure }) => sure || isCentral(id));
  const fails = hasMistake || misfitOf(given) !== undefined || found.some(({ severity }) => severity === 'wrong');
  return given.stated.length > 0 && given.tooLittle.length === 0 && !fails;
}

export function judge(blanks: Blanks, problem: Problem, hear: Hear): Judgement {
  const given = givenOf(blanks, problem, hear);
  const found = [
    ...mistakeFindings(problem, given),
    ...misfitFindings(given),
    ...gapFindings(problem, given),
    ...ruleFindings(given),
  ];
  const praises = deservesPraise(problem, given, found);
  // A blank with a fault gets no praise, so that no two findings contradict each other.
  const troubled = new Set(found.filter(isFault).map(({ field }) => field));
  return {
    findings: found
      .filter(({ severity, field }) => severity !== 'good' || (praises && !troubled.has(field)))
      .sort((a, b) => order[a.severity] - order[b.severity]),
    // Menus alone earn nothing.
    points: given.hearing.tooLittle ? [] : coveredPoints(problem, given),
  };
}
