// The result of `npm run grade`, as data and as text.
import { targetOf } from '#content/attacks.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import type { CourseQuestion } from '#lib/node/course/practice/questions.ts';
import { attackNow } from '#lib/practice/attack/attack.ts';
import { describeDesign } from '#lib/practice/attack/design.ts';
import { outcomeOf } from '#lib/practice/attack/result.ts';
import type { Claim, Evidence } from '#lib/practice/claim.ts';
import { designOfTurn } from '#lib/practice/interview/designs.ts';
import { detailsOf, isCheckable } from '#lib/practice/interview/details.ts';
import { closes } from '#lib/practice/interview/gaps.ts';
import { beginInterview, type Interview, subjectOf, type Turn } from '#lib/practice/interview/interview.ts';
import { examinedIn, probesOf } from '#lib/practice/interview/probes.ts';
import { needlessIn, notesIn } from '#lib/practice/interview/ways.ts';
import {
  type Gap,
  type Heard,
  type HeardWay,
  type Level,
  levels,
  type Point,
  type Rubric,
} from '#lib/practice/rubric.ts';
import { hashOf } from '#lib/seeded-random.ts';

type Missing = { readonly level: Level; readonly points: readonly Point[] };

/**
 * What an answer lacks for the lowest level that it does not reach yet. The most important point comes first. Null if
 * the answer has every point.
 */
function missingForNextLevel(rubric: Rubric, metIds: readonly string[]): Missing | null {
  const missing = rubric.points.filter(({ id }) => !metIds.includes(id)).sort((a, b) => b.weight - a.weight);
  const level = levels.find((one) => missing.some((point) => point.level === one));
  return level ? { level, points: missing.filter((point) => point.level === level) } : null;
}

type Entry = { readonly id: string; readonly label: string; readonly evidence: readonly Evidence[] };

export type GradeReport = {
  readonly score: number;
  readonly points: readonly (Entry & { readonly met: boolean })[];
  readonly misconceptions: readonly (Entry & { readonly correction: string })[];
  /** For a senior. No text meets the bar by itself: the `probes` decide. */
  readonly bar: 'to-check' | 'not-met';
  readonly probes: readonly { readonly point: string; readonly question: string }[];
  /** How the answer meets each point, as far as a rule has read it. */
  readonly ways: readonly HeardWay[];
  /** The ids of all points that the design needs and does not meet. */
  readonly missing: readonly string[];
  /** What the site would ask the learner about. */
  readonly doubtful: readonly (Entry & { readonly kind: 'point' | 'misconception' })[];
  readonly nextLevel: { readonly level: Level; readonly advice: readonly string[] } | null;
  /** `unread` also covers a design that the engine cannot decide. */
  readonly attack: {
    readonly verdict: 'holds' | 'broken' | 'unread';
    readonly design: string | null;
    readonly why: string;
  };
  readonly claims: readonly Claim[];
  /** Only for a reply. */
  readonly closes?: boolean;
};

function attackOn(question: CourseQuestion, turn: Turn): GradeReport['attack'] {
  const target = targetOf(question.id);
  const design = designOfTurn(subjectOf(question, target), turn);
  if (!design) return { verdict: 'unread', design: null, why: 'No clear design could be read.' };
  const result = attackNow(target, design);
  const why = outcomeOf(result);
  return { verdict: result.kind === 'unknown' ? 'unread' : result.kind, design: describeDesign(design), why };
}

/** For a detail that was not read, the interviewer first asks for it. */
function probesOn(rubric: Rubric, interview: Interview): GradeReport['probes'] {
  const cases = probesOf(rubric, interview);
  return [...new Set(examinedIn(rubric, interview))].map(({ point, way }) => ({
    point: point.id,
    question: [!way && point.detail, cases.find((one) => one.point === point.id)?.question].filter(Boolean).join(' '),
  }));
}

export function reportOf(rubric: CourseQuestion, text: string, replyTo?: Gap): GradeReport {
  const hearing = hearAnswer(rubric.id, text, replyTo?.id);
  const interview = { ...beginInterview(text, hearing, 'senior'), seed: hashOf(text) };
  const turn = interview.answer;
  const needless = needlessIn(rubric, interview);
  const flaws = notesIn(rubric, interview).map(({ id, finding, evidence, why }) => ({
    id,
    label: finding,
    evidence,
    correction: why,
  }));
  const attack = attackOn(rubric, turn);
  // A design can break only because its safeguard was not heard, and the learner is asked for that.
  const lacksWords = detailsOf(rubric, interview).some(
    ({ point, way }) => !way && !hearing.points.some(({ id, sure }) => sure && id === point.id),
  );
  const isSound = flaws.length === 0 && (attack.verdict !== 'broken' || lacksWords);
  const heard: readonly Heard[] = [...hearing.points, ...hearing.mistakes];
  const entry = ({ id, label }: Omit<Entry, 'evidence'>, sure: boolean): Entry => ({
    id,
    label,
    evidence: heard.find((one) => one.id === id && one.sure === sure)?.evidence ?? [],
  });
  const isHeard = ({ evidence }: Entry) => evidence.length > 0;
  const points = rubric.points.map((point) => entry(point, true)).map((point) => ({ ...point, met: isHeard(point) }));
  const next = missingForNextLevel(rubric, [...needless, ...points.filter(isHeard).map(({ id }) => id)]);
  return {
    score: hearing.score,
    points,
    misconceptions: [
      ...rubric.mistakes.map((one) => ({ ...entry(one, true), correction: one.correction })),
      ...flaws,
    ].filter(isHeard),
    bar: isSound && isCheckable(rubric, interview) ? 'to-check' : 'not-met',
    probes: probesOn(rubric, interview),
    ways: hearing.ways ?? [],
    missing: points.filter(({ id, met }) => !met && !needless.includes(id)).map(({ id }) => id),
    doubtful: [
      ...rubric.points.map((one) => ({ ...entry(one, false), kind: 'point' as const })),
      ...rubric.mistakes.map((one) => ({ ...entry(one, false), kind: 'misconception' as const })),
    ].filter(isHeard),
    nextLevel: next && { level: next.level, advice: next.points.map(({ advice }) => advice) },
    attack,
    claims: hearing.claims ?? [],
    ...(replyTo && { closes: closes(rubric, turn, replyTo) }),
  };
}

/** Control characters are left out, so that an answer cannot send commands to the terminal. */
const quotes = ({ evidence }: Entry): string[] =>
  evidence.map(({ text }) => `  “${text.replace(/[\s\p{Cc}]+/gu, ' ')}”`);

const barText = ({ bar, probes }: Pick<GradeReport, 'bar' | 'probes'>): string[] =>
  bar === 'not-met'
    ? ['Senior bar not met.']
    : ['Senior bar to check. The interviewer would ask:', ...probes.map(({ question }) => `  ${question}`)];

export function reportText({
  score,
  points,
  misconceptions,
  doubtful,
  nextLevel,
  attack,
  bar,
  probes,
  closes,
}: GradeReport): string {
  return [
    `Score: ${Math.round(score * 100)} of 100`,
    ...points.flatMap((one) => (one.met ? [`Heard: ${one.label}`, ...quotes(one)] : [])),
    ...misconceptions.flatMap((one) => [`Wrong: ${one.label}`, ...quotes(one), `  ${one.correction}`]),
    ...doubtful.flatMap((one) => [`Unsure: ${one.label}`, ...quotes(one)]),
    ...(nextLevel ? [`Missing for ${nextLevel.level}:`, ...nextLevel.advice.map((advice) => `  ${advice}`)] : []),
    ...(closes === undefined
      ? [`Attack${attack.design ? ` on ${attack.design}` : ''}: ${attack.why}`, ...barText({ bar, probes })]
      : [closes ? 'That answers it.' : 'That does not answer it.']),
  ].join('\n');
}
