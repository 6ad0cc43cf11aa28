// Finds the one answer that is most worth knowing as a reason for another recommendation. If a change opens a new
// question, it counts only when every way to go on ends in another recommendation.
import { choicesOn, meets } from './given.ts';
import type { Answers, Candidate, Tree, WizardChoice, WizardQuestion } from './tree.ts';
import { candidatesAhead, type Recommendation, walk, withAssumptions } from './walk.ts';

type Change = { readonly question: WizardQuestion; readonly choice: WizardChoice };

export type Flip = Change & {
  /** All answers after the change. Questions that it opens get their usual answer, marked as assumed. */
  readonly answers: Answers;
  readonly candidate: Candidate;
  /** Those questions could also lead to a third recommendation. */
  readonly isUsual: boolean;
};

/** The tree's turning points come first, and then the other changes from the last question to the first. */
function changesOf({ turningPoints = [], opening }: Tree, { path }: Recommendation): readonly Change[] {
  const choices = choicesOn(path);
  const points = turningPoints.filter(({ when = {} }) => meets(choices, when));
  const rank = ({ question, choice }: Change): number => {
    const at = points.findIndex(({ to }) => to[question.id]?.includes(choice.id));
    return at < 0 ? points.length : at;
  };
  return path
    .filter(({ question, source }) => source !== 'implied' && question.id !== opening?.question)
    .toReversed()
    .flatMap(({ question }) => question.choices.map((choice) => ({ question, choice })))
    .filter(({ question, choice }) => choice.id !== choices[question.id])
    .toSorted((one, other) => rank(one) - rank(other));
}

export function flipOf(tree: Tree, given: Answers, outcome: Recommendation): Flip | null {
  for (const { question, choice } of changesOf(tree, outcome)) {
    const changed = { ...given, [question.id]: choice.id };
    const candidates = candidatesAhead(tree, changed);
    if (candidates.some(({ id }) => id === outcome.candidate.id)) continue;
    const answers = withAssumptions(tree, changed);
    const there = walk(tree, answers);
    if (there.kind === 'outcome')
      return { question, choice, answers, candidate: there.candidate, isUsual: candidates.length > 1 };
  }
  return null;
}
