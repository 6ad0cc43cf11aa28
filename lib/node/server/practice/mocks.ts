// Chooses a learner's next mock, and builds what its attempt stores. Until the design is given, the browser knows the
// case only by a key that tells nothing.
import 'server-only';
import { createHash, randomUUID } from 'node:crypto';
import { targetOf } from '#content/attacks.ts';
import { formerCases, pairs } from '#content/mock.ts';
import { cases } from '#content/mock-cases.ts';
import { wizard } from '#content/wizard.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { listScores } from '#lib/node/store/attempts.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { designOfTurn } from '#lib/practice/interview/designs.ts';
import { subjectOf, type Turn } from '#lib/practice/interview/interview.ts';
import type { Mock, MockChange, MockFact, RaceOutcome } from '#lib/practice/interview/mock.ts';
import { countedPoints } from '#lib/practice/interview/score.ts';
import { type CaseChange, factsOf, type MockCase, type WizardCase } from '#lib/practice/mock/case.ts';
import { chooseCase } from '#lib/practice/mock/choose.ts';
import { factsAfter, type HeardQuestion } from '#lib/practice/mock/facts.ts';
import { drawnBy } from '#lib/seeded-random.ts';
import { wizardHref } from '#lib/wizard/address.ts';
import type { Answers } from '#lib/wizard/tree.ts';
import { type Recommendation, walk } from '#lib/wizard/walk.ts';
import { untaughtPoints } from '../plan/taught.ts';
import { resultsOf } from './attempts.ts';

export function outcomeOf(answers: Answers): Recommendation {
  const step = walk(wizard, answers);
  if (step.kind === 'question') throw new Error(`A mock's case does not answer “${step.question.text}”`);
  return step;
}

/**
 * Asks the wizard which design fits a case after a change, and why the others do not. The browser gets only the result.
 */
export function changeOf({ answers }: WizardCase, change: CaseChange): MockChange {
  const { candidate, rejections } = outcomeOf({ ...answers, ...change.answers });
  const wrong = rejections
    .filter((one) => one.grade === 'no' && change.wrong.includes(one.candidate.id))
    // In the wizard, the learner chooses what runs. Here the interviewer does.
    .map((one) => ({ title: one.candidate.title, why: one.why.replace('you did not choose', 'we do not run') }));
  const right = { title: candidate.title, why: candidate.because };
  return { suppose: change.suppose, options: [right, ...wrong], lesson: candidate.lesson };
}

export type HiddenCase = MockCase & {
  readonly key: string;
  readonly questionId: string;
  readonly hidesRace: boolean;
  readonly stored: Pick<Mock, 'setting' | 'prompt' | 'twin'>;
};

const keyOf = (setting: string, questionId: string): string =>
  createHash('sha256').update(`${setting} ${questionId}`).digest('hex').slice(0, 12);

export const allCases: readonly HiddenCase[] = pairs.flatMap((pair) =>
  pair.cases.map((one, at) => {
    const { id: setting, prompt, hidesRace = false, deciding } = pair;
    const { had, design } = pair.cases[1 - at]!;
    const twin = `Had ${had}, the design would be ${design}.`;
    const stored = { setting, prompt, twin };
    const key = keyOf(setting, one.question);
    return { key, questionId: one.question, facts: factsOf(pair, one), deciding, hidesRace, stored };
  }),
);

const caseOf = (id: string): HiddenCase => allCases.find(({ questionId }) => questionId === id)!;

/** The key of a case that is gone opens another case of its question. */
export const openableCases: readonly HiddenCase[] = [
  ...allCases,
  ...Object.entries(formerCases).flatMap(([setting, questions]) =>
    questions.map((id) => ({ ...caseOf(id), hidesRace: false, key: keyOf(setting, id) })),
  ),
];

export const caseByKey = (key: unknown): HiddenCase | undefined => openableCases.find((one) => one.key === key);

/**
 * Without `chosen`, any question can come. `number` counts the mocks, from 1. `userId` is null for a visitor, whose
 * question is drawn anew each time.
 */
export async function nextMock(userId: string | null, chosen?: string): Promise<{ key: string; number: number }> {
  const [level, scores, untaught] = userId
    ? await Promise.all([findDepth(userId), listScores(userId), untaughtPoints(userId)])
    : [defaultDepth, [], null];
  const results = resultsOf(scores, level);
  const allowed = allCases.filter(({ questionId }) => chosen === undefined || questionId === chosen);
  const candidates = allowed.map(({ key, questionId }) => {
    const result = results[questionId];
    const own = countedPoints(rubricOf(questionId), level);
    const unknown = own.filter(({ id }) => untaught?.get(questionId)?.includes(id));
    const past = { isWeak: result?.isWeak ?? false, answeredAt: result?.last.getTime() ?? 0 };
    return { key, questionId, untaught: unknown.length / own.length, ...past };
  });
  const mocks = scores.filter(({ isMock }) => isMock);
  const seed = `${mocks.length} ${userId ?? chosen ?? randomUUID()}`;
  return { key: chooseCase(candidates, mocks.at(-1)?.questionId, seed).key, number: mocks.length + 1 };
}

type FirstDesign = Pick<Turn, 'text' | 'hearing'> & { readonly id: string };

/** A lock or a check in the first design shows that the learner saw the race, even if it does not stop it. */
function raceOutcome(questionId: string, facts: readonly MockFact[], answer: FirstDesign): RaceOutcome {
  if (facts.some(({ topic, found }) => topic === 'harm' && found === 'asked')) return 'asked';
  const design = designOfTurn(subjectOf(rubricOf(questionId), targetOf(questionId)), { ...answer, corrections: {} });
  return design && (design.lock !== 'none' || design.check !== 'none') ? 'designed' : 'missed';
}

export function mockOf(hidden: HiddenCase, heard: readonly HeardQuestion[], answer: FirstDesign): Mock {
  const one = cases[hidden.questionId]!;
  const facts = factsAfter(hidden, heard);
  return {
    ...hidden.stored,
    facts,
    change: changeOf(one, drawnBy(answer.id, one.changes)),
    wizardHref: wizardHref(wizard, one.answers),
    ...(hidden.hidesRace && { race: raceOutcome(hidden.questionId, facts, answer) }),
  };
}
