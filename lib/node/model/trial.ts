// The rules of `check-model`: the model-labelled answers, what counts as a correct reading, and when the result is
// certain.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { wasCalledRight } from '#lib/practice/interview/findings.ts';
import type { ModelReading } from '#lib/practice/interview/interview.ts';
import { isAbove } from '#lib/practice/rubric.ts';

/** A flawed answer has the `point` that its flaw breaks. */
export type TrialAnswer = { readonly question: string; readonly text: string; readonly point?: string };

/** The first two are for a flawed answer, and the others for a right one. */
export type TrialMark = 'found' | 'missed' | 'cleared' | 'rejected';

/** The marks so far. They also decide which answer is next. */
export type Trial = Readonly<Record<TrialMark, number>> & { readonly hasFailedBefore: boolean };

export const trialBar = {
  flawed: 32,
  right: 32,
  minFound: 28,
  maxRejected: 3,
  earlyFlawed: 12,
  earlyRight: 6,
} as const;

export const newTrial = (hasFailedBefore: boolean): Trial => ({
  found: 0,
  missed: 0,
  cleared: 0,
  rejected: 0,
  hasFailedBefore,
});

export const trialAnswers = (): readonly TrialAnswer[] =>
  readFileSync(path.join(process.cwd(), 'content', 'model-check.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

/** `points` is null for a reply that could not be used. That counts against the model on either kind of answer. */
export function trialMarkOf({ question, point }: TrialAnswer, points: ModelReading['points'] | null): TrialMark {
  if (point) return points?.[point]?.result === 'flawed' ? 'found' : 'missed';
  if (!points || Object.values(points).some(({ result }) => result === 'flawed')) return 'rejected';
  // A right answer states a senior's points, but it may have no lock.
  const stated = questionById(question)!.points.filter(({ level, onlyWith }) => !isAbove(level, 'senior') && !onlyWith);
  return stated.filter(({ id }) => wasCalledRight(points[id])).length > stated.length / 2 ? 'cleared' : 'rejected';
}

/** Not after a failure, or a weak model could repeat the short check until it is lucky. */
export const passesEarly = ({ found, missed, cleared, rejected, hasFailedBefore }: Trial): boolean =>
  !hasFailedBefore && missed + rejected === 0 && found >= trialBar.earlyFlawed && cleared >= trialBar.earlyRight;

/** Null while more answers are needed. */
export function trialResultOf(trial: Trial): 'passed' | 'failed' | null {
  const { found, missed, cleared, rejected } = trial;
  const { flawed, right, minFound, maxRejected } = trialBar;
  if (missed > flawed - minFound || rejected > maxRejected) return 'failed';
  return passesEarly(trial) || (found >= minFound && cleared >= right - maxRejected) ? 'passed' : null;
}

/** The kind on which the model errs more comes first, so that a bad model costs few requests. */
export function nextTrialAnswer(
  answers: readonly TrialAnswer[],
  { found, missed, cleared, rejected }: Trial,
): TrialAnswer {
  const { right, minFound, maxRejected, earlyFlawed, earlyRight } = trialBar;
  const isFlawedDue = missed === rejected ? found * earlyRight <= cleared * earlyFlawed : missed > rejected;
  const takesFlawed = found < minFound && (isFlawedDue || cleared >= right - maxRejected);
  return answers.filter(({ point }) => Boolean(point) === takesFlawed)[
    takesFlawed ? found + missed : cleared + rejected
  ]!;
}
