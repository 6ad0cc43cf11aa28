// The recommended design in the words of its practice question.
import { targetOf } from '#content/attacks.ts';
import { designOfAdvice } from '#content/wizard/designs.ts';
import type { Design } from '#lib/practice/attack/design.ts';
import type { DesignWords } from '#lib/practice/design/diagram.ts';
import type { SentenceWords } from '#lib/practice/design/sentence.ts';
import type { Recommendation } from '#lib/wizard/walk.ts';

type AdviceExample = {
  readonly questionId: string;
  readonly isModelled: boolean;
  readonly design: Design;
  readonly words: DesignWords & SentenceWords;
};

export function exampleOf(advice: Recommendation): AdviceExample | null {
  const { practice, blanks } = advice;
  const design = designOfAdvice(advice);
  if (!design || !practice) return null;
  const { isModelled, actor, store, writes, transactional } = targetOf(practice.question);
  const words = { actor, store, writes, transactional, useCase: practice.useCase, reason: blanks.reason };
  return { questionId: practice.question, isModelled, design, words };
}
