// A link that showed an outcome before the wizard gained questions still shows one. The missing answers are assumed,
// and marked as such.
import { assumed, meets } from './given.ts';
import type { Answers, OldLink, Tree } from './tree.ts';
import { walk } from './walk.ts';

export function oldLinkFor(tree: Tree, answers: Answers): OldLink | undefined {
  return tree.oldLinks.find(({ when }) => meets(answers, when));
}

export function withAssumptions(tree: Tree, answers: Answers): Answers {
  const link = oldLinkFor(tree, answers);
  if (link === undefined) return answers;
  const step = walk(tree, answers);
  if (step.kind === 'outcome') return answers;
  const { id, choices } = step.question;
  const choice = choices.find((one) => one.id === link.assume?.[id]) ?? choices[0];
  return choice ? withAssumptions(tree, { ...answers, [id]: assumed(choice.id) }) : answers;
}
