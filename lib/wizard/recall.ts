// What the learner says from memory at an end of the wizard, and what the screen may show meanwhile.
import { choicesOn } from './given.ts';
import { type NoAdvicePage, shownOn } from './page.ts';
import type { Tree } from './tree.ts';
import type { Recommendation } from './walk.ts';

export type Recall = {
  /** It names the path, so that words typed at one end never appear at another. */
  readonly draftName: string;
  readonly question: string;
  /** The learner's case. The recommendation's title is no cue, since it is a short copy of the sentence. */
  readonly cues: readonly string[];
  /** The wizard's words: one sentence, or the steps for a case without advice. */
  readonly sentences: readonly string[];
};

export const stepsWithoutAdvice: readonly string[] = [
  'Say in one sentence what must never happen.',
  'Find the system that receives the last write. Can it refuse a wrong one?',
  'Test your design: a client crashes, pauses, or sends its request twice.',
];

export function recallOf(tree: Tree, end: Recommendation | NoAdvicePage): Recall {
  const draftName = `wizard.${new URLSearchParams(choicesOn(end.path))}`;
  if (end.kind === 'no-advice')
    return {
      draftName: `${draftName}.unlisted`,
      question: 'Which three steps work out a new case?',
      cues: [],
      sentences: stepsWithoutAdvice,
    };
  return {
    draftName,
    question: 'What would you use, and why?',
    cues: shownOn(tree, end.path).map(({ choice }) => choice.short),
    sentences: [end.candidate.say],
  };
}
