'use client';
// The design screen for a practice question, with every lock and check that the attack knows.
import type { ComponentProps, ReactNode } from 'react';
import type { Design } from '#lib/practice/attack/design.ts';
import { choicesOfDesign, obstacleOf } from '#lib/practice/design/choices.ts';
import { type DesignWords, diagramOfDesign } from '#lib/practice/design/diagram.ts';
import { sentenceOfDesign } from '#lib/practice/design/sentence.ts';
import { DesignScreen } from './design-screen.tsx';

type Props = Omit<ComponentProps<typeof DesignScreen<Design>>, 'diagram' | 'choices' | 'sentence' | 'obstacle'> & {
  readonly design: Design;
  readonly words: DesignWords;
};

export function QuestionDesign({ design, words, ...rest }: Props): ReactNode {
  return (
    <DesignScreen
      diagram={diagramOfDesign(design, words)}
      choices={choicesOfDesign(design, words)}
      sentence={sentenceOfDesign(design, words.store)}
      obstacle={obstacleOf(design)}
      {...rest}
    />
  );
}
