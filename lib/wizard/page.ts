// What an address shows: the next question, an earlier question to change, the outcome, or that there is no advice.
// Only this file reads `ask`, so a change keeps every other answer. No wording and no markup.
import type { WizardAddress } from './address.ts';
import { type PendingChange, unlisted, type WizardAnswer } from './given.ts';
import type { Answers, Tree, WizardChoice, WizardQuestion } from './tree.ts';
import { mostQuestionsAhead, type Recommendation, walk } from './walk.ts';

export type QuestionPage = {
  readonly kind: 'question';
  readonly question: WizardQuestion;
  /** The earlier answer, when this question is shown again. */
  readonly chosen: WizardChoice | null;
  /** The simpler question to show in its place, after "Not sure". */
  readonly pending: PendingChange | null;
  readonly number: number;
  /** The most questions that can follow this one; null when it is shown again. */
  readonly atMost: number | null;
  /** Every answer on the path, including those after a question that is shown again. */
  readonly path: readonly WizardAnswer[];
  readonly before: WizardQuestion | null;
  /** All questions are answered, so keeping the answer leads to the outcome. */
  readonly settled: boolean;
};

/** The learner chose "None of these" for `question`. */
export type NoAdvicePage = {
  readonly kind: 'no-advice';
  readonly question: WizardQuestion;
  readonly path: readonly WizardAnswer[];
};

export type WizardPage = QuestionPage | NoAdvicePage | Recommendation;

/** The part of a path that the learner was asked about. */
export function askedOn(path: readonly WizardAnswer[], answers: Answers): readonly WizardAnswer[] {
  return path.filter(({ question, source }) => source !== 'implied' && question.id in answers);
}

/** The part of a path that describes the learner's case. "Something else" says nothing about it. */
export function shownOn({ opening }: Tree, path: readonly WizardAnswer[]): readonly WizardAnswer[] {
  return path.filter(
    ({ question, choice, source }) =>
      source !== 'implied' && !(question.id === opening?.question && choice.id === opening.other),
  );
}

export function pageOf(tree: Tree, { answers, ask }: WizardAddress): WizardPage {
  const step = walk(tree, answers);
  const show = (at: number, question: WizardQuestion, chosen: WizardChoice | null): QuestionPage => {
    const earlier = askedOn(step.path.slice(0, at), answers);
    return {
      kind: 'question',
      question,
      chosen,
      pending: step.kind === 'question' && chosen === null && ask !== question.id ? step.pending : null,
      number: earlier.length + 1,
      atMost: chosen === null ? mostQuestionsAhead(tree, answers) - 1 : null,
      path: step.path,
      before: earlier.at(-1)?.question ?? null,
      settled: step.kind === 'outcome',
    };
  };
  const at = step.path.findIndex(({ question, source }) => question.id === ask && source !== 'implied');
  const again = step.path[at];
  if (again !== undefined) return show(at, again.question, again.choice);
  if (step.kind === 'outcome') return step;
  const { question, path } = step;
  if (answers[question.id] === unlisted && ask !== question.id) return { kind: 'no-advice', question, path };
  return show(path.length, question, null);
}
