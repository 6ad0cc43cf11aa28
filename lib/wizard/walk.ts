// From the answers to the next question or the outcome. Pure: the order of the answers does not matter. The candidates'
// verdicts explain an outcome: which answers are reasons for the recommendation, and which answer rules out each other
// candidate. Answers to questions that are not asked are ignored, but stay in the address.
import { makeMemo, perObject } from '#lib/memo.ts';
import { appendAnswer, assumed, choicesOn, meets, type PendingChange, readAnswer, type WizardAnswer } from './given.ts';
import {
  type Answers,
  type Candidate,
  type CandidateCase,
  type Grade,
  no,
  type Objection,
  type Opening,
  type OutcomeRule,
  type Practice,
  type Tree,
  type WizardDemo,
  type WizardQuestion,
  type WizardVerdict,
} from './tree.ts';

/** Fits a candidate to the answers, so that the advice for a webhook does not talk about card charges. */
function applyCases(candidate: Candidate, choices: Answers): Candidate {
  return (candidate.cases ?? []).filter(({ when }) => meets(choices, when)).reduce(withCase, candidate);
}

function withCase(candidate: Candidate, { when: _, verdicts = {}, ...wording }: CandidateCase): Candidate {
  return {
    ...candidate,
    ...wording,
    verdicts: { ...candidate.verdicts, ...verdicts },
  };
}

export function verdictOn(candidate: Candidate, { question, choice }: WizardAnswer): WizardVerdict | undefined {
  const verdicts = candidate.verdicts[question.id];
  return verdicts?.[choice.id] ?? (choice.rulesOut === undefined ? verdicts?.otherwise : no(choice.rulesOut));
}

export type Rejection = {
  readonly candidate: Candidate;
  readonly grade: Exclude<Grade, 'yes'> | 'outranked';
  readonly why: string;
  /** The answer against it; null when it would work but the recommendation is simpler. */
  readonly given: WizardAnswer | null;
};

export type Recommendation = {
  readonly kind: 'outcome';
  readonly path: readonly WizardAnswer[];
  readonly candidate: Candidate;
  /** Why the answers support the recommendation. */
  readonly reasons: readonly string[];
  readonly objection: Objection | null;
  /** Null if the advice has only a practice question. */
  readonly demo: WizardDemo | null;
  readonly alternative: { readonly candidate: Candidate; readonly when: string };
  readonly rejections: readonly Rejection[];
  /** The three rejections that an interviewer is most likely to ask about. */
  readonly askedAbout: readonly Rejection[];
  /** Null if no practice question fits the advice. */
  readonly practice: Practice | null;
};

type Open = {
  readonly kind: 'question';
  readonly path: readonly WizardAnswer[];
  readonly question: WizardQuestion;
  readonly pending: PendingChange | null;
};

export type WizardStep = Open | Recommendation;

export function walk(tree: Tree, answers: Answers): WizardStep {
  const step = advance(tree, answers);
  return step.kind === 'question' ? step : conclude(tree, step.path);
}

/** `from` is a part of the path that is already known, so that looking ahead does not read it again. */
function advance(
  tree: Tree,
  answers: Answers,
  from: readonly WizardAnswer[] = [],
): Open | { readonly kind: 'end'; readonly path: readonly WizardAnswer[] } {
  let path = from;
  let read = choicesOn(from);
  const last = tree.questions.findIndex(({ id }) => id === from.at(-1)?.question.id);
  const skipped = skippedOpening(tree, answers);
  for (const whole of tree.questions.slice(last + 1)) {
    if (whole.id === skipped?.question) continue;
    if (whole.when !== undefined && !whole.when.some((condition) => meets(read, condition))) continue;
    const question = { ...whole, choices: whole.choices.filter(({ when }) => !when || meets(read, when)) };
    const given = answerTo(question, answers, path, skipped?.assumes);
    if (given === null || 'simpler' in given) return { kind: 'question', path, question, pending: given };
    path = appendAnswer(path, given);
    read = choicesOn(path);
  }
  return { kind: 'end', path };
}

function skippedOpening({ opening }: Tree, answers: Answers): Opening | undefined {
  return opening && answers[opening.question] === undefined && Object.keys(answers).length > 0 ? opening : undefined;
}

/** What an earlier choice implies comes before the address, and the address comes before an assumption. */
function answerTo(
  question: WizardQuestion,
  answers: Answers,
  path: readonly WizardAnswer[],
  assumes: Answers = {},
): WizardAnswer | PendingChange | null {
  const latest = (field: 'implies' | 'assumes'): string | undefined =>
    path.findLast(({ choice }) => choice[field]?.[question.id])?.choice[field]?.[question.id];
  const impliedId = latest('implies');
  const implied = question.choices.find(({ id }) => id === impliedId);
  if (implied) return { question, choice: implied, source: 'implied' };
  const usual = latest('assumes') ?? assumes[question.id];
  return readAnswer(question, answers[question.id] ?? (usual && assumed(usual)));
}

/** Answers every open question with its choice in `preferred`, or else its first, and marks that as assumed. */
export function withAssumptions(tree: Tree, answers: Answers, preferred: Answers = {}): Answers {
  const step = advance(tree, answers);
  if (step.kind === 'end') return answers;
  const { id, choices } = step.question;
  const choice = choices.find((one) => one.id === preferred[id]) ?? choices[0];
  return choice ? withAssumptions(tree, { ...answers, [id]: assumed(choice.id) }, preferred) : answers;
}

/** Tries every way to go on from these answers, and returns the number of questions on the longest. */
function descend(
  tree: Tree,
  answers: Answers,
  atEnd?: (path: readonly WizardAnswer[]) => void,
  from?: readonly WizardAnswer[],
): number {
  const step = advance(tree, answers, from);
  if (step.kind === 'end') {
    atEnd?.(step.path);
    return 0;
  }
  const { id, choices } = step.question;
  return 1 + Math.max(...choices.map((choice) => descend(tree, { ...answers, [id]: choice.id }, atEnd, step.path)));
}

/** The recommendations that are still possible. */
export function candidatesAhead(tree: Tree, answers: Answers): readonly Candidate[] {
  const reached = new Set<string>();
  descend(tree, answers, (path) => reached.add(recommend(tree, path).id));
  return tree.candidates.filter(({ id }) => reached.has(id));
}

/** Every learner passes the first questions, which have thousands of ways after them. */
const countsOf = perObject((_: Tree) => makeMemo<number>(500));

export const mostQuestionsAhead = (tree: Tree, answers: Answers): number =>
  countsOf(tree)(JSON.stringify(answers), () => descend(tree, answers));

function recommend(tree: Tree, path: readonly WizardAnswer[]): Candidate {
  const choices = choicesOn(path);
  const first = tree.candidates.find((candidate) => judge(applyCases(candidate, choices), path) === null);
  if (first === undefined) throw new Error(`no candidate is left for ${describe(path)}`);
  return applyCases(first, choices);
}

function reject(candidate: Candidate, path: readonly WizardAnswer[]): Rejection {
  return { candidate, ...(judge(candidate, path) ?? { grade: 'outranked', why: candidate.cost, given: null }) };
}

function conclude(tree: Tree, path: readonly WizardAnswer[]): Recommendation {
  const choices = choicesOn(path);
  const candidate = recommend(tree, path);
  const rejections = tree.candidates
    .filter(({ id }) => id !== candidate.id)
    .map((other) => reject(applyCases(other, choices), path));
  const alternative = candidate.alternatives.find(
    (option) => rejections.find((other) => other.candidate.id === option.id && other.grade !== 'no') !== undefined,
  );
  const second = tree.candidates.find((other) => other.id === alternative?.id);
  if (alternative === undefined || second === undefined)
    throw new Error(`no alternative is left for ${describe(path)}`);
  const practice = tree.practices.find((rule) => fits(rule, candidate, choices));
  const demo = tree.demos?.find((rule) => fits(rule, candidate, choices));
  return {
    kind: 'outcome',
    path,
    candidate,
    reasons: path.flatMap((given) => verdictOn(candidate, given)?.why ?? given.choice.means ?? []),
    objection: tree.objections?.find((rule) => fits(rule, candidate, choices)) ?? null,
    demo: demo ?? null,
    alternative: { candidate: second, when: alternative.when },
    rejections,
    askedAbout: tree.askedAbout.flatMap((id) => rejections.filter((one) => one.candidate.id === id)).slice(0, 3),
    practice: practice?.question ? practice : null,
  };
}

/** The strongest reason against a candidate, from the earliest answer that gives it; null if there is none. */
function judge(
  candidate: Candidate,
  path: readonly WizardAnswer[],
): { readonly grade: 'no' | 'worse'; readonly why: string; readonly given: WizardAnswer } | null {
  for (const grade of ['no', 'worse'] as const) {
    for (const given of path) {
      const verdict = verdictOn(candidate, given);
      if (verdict?.grade === grade) return { grade, why: verdict.why, given };
    }
  }
  return null;
}

function fits({ when = {}, candidates }: OutcomeRule, candidate: Candidate, choices: Answers): boolean {
  return meets(choices, when) && (candidates?.includes(candidate.id) ?? true);
}

function describe(path: readonly WizardAnswer[]): string {
  return path.map((given) => `${given.question.id}=${given.choice.id}`).join(' ');
}
