// Chooses a learner's next mock, and builds what its attempt stores. Until the design is given, the browser knows the
// case only by a key that tells nothing.
import 'server-only';
import { createHash } from 'node:crypto';
import { settings } from '#content/mock.ts';
import { cases } from '#content/mock-cases.ts';
import { wizard } from '#content/wizard.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { drawnBy } from '#lib/chance.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { listScores } from '#lib/node/store/attempts.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import type { Mock, MockChange } from '#lib/practice/interview/mock.ts';
import { countedPoints } from '#lib/practice/interview/score.ts';
import type { CaseChange, MockCase } from '#lib/practice/mock/case.ts';
import { chooseCase } from '#lib/practice/mock/choose.ts';
import { factsAfter, type Inquiry } from '#lib/practice/mock/facts.ts';
import { misfitOf } from '#lib/practice/mock/misfit.ts';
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
export function changeOf({ answers }: MockCase, change: CaseChange): MockChange {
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
  readonly setting: string;
  readonly prompt: string;
  readonly questionId: string;
};

export const allCases: readonly HiddenCase[] = settings.flatMap(({ id: setting, prompt, questions }) =>
  questions.map((questionId) => {
    const key = createHash('sha256').update(`${setting} ${questionId}`).digest('hex').slice(0, 12);
    return { ...cases[questionId]!, key, setting, prompt, questionId };
  }),
);

export const caseByKey = (key: string): HiddenCase | undefined => allCases.find((one) => one.key === key);

/** `userId` is null for a visitor. Without `chosen`, any question can come. `number` counts the mocks, from 1. */
export async function nextMock(
  userId: string | null,
  chosen?: string,
): Promise<{ key: string; prompt: string; number: number }> {
  const [level, scores, untaught] = userId
    ? await Promise.all([findDepth(userId), listScores(userId), untaughtPoints(userId)])
    : [defaultDepth, [], null];
  const results = resultsOf(scores, level);
  const allowed = allCases.filter(({ questionId }) => chosen === undefined || questionId === chosen);
  const candidates = allowed.map(({ key, prompt, questionId }) => {
    const result = results[questionId];
    const own = countedPoints(rubricOf(questionId), level);
    const unknown = own.filter(({ id }) => untaught?.get(questionId)?.includes(id));
    const past = { isWeak: result?.isWeak ?? false, answeredAt: result?.last.getTime() ?? 0 };
    return { key, prompt, questionId, untaught: unknown.length, ...past };
  });
  const mocks = scores.filter(({ isMock }) => isMock);
  const { key, prompt } = chooseCase(candidates, mocks.at(-1)?.questionId, `${mocks.length} ${userId}`);
  return { key, prompt, number: mocks.length + 1 };
}

export function mockOf(hidden: HiddenCase, inquiries: readonly Inquiry[], design: string, attemptId: string): Mock {
  const { setting, prompt, changes, answers } = hidden;
  const siblings = allCases.filter((one) => one.setting === setting && one.key !== hidden.key);
  const misfit = misfitOf(design, hidden, siblings);
  return {
    setting,
    prompt,
    facts: factsAfter(hidden, inquiries),
    change: changeOf(hidden, drawnBy(attemptId, changes)),
    wizardHref: wizardHref(wizard, answers),
    ...(misfit && { misfit }),
  };
}
