'use client';
// The recommended design on the design screen, to attack and to change.
import { type ReactNode, useState } from 'react';
import { QuestionDesign } from '#components/design/question-design.tsx';
import { useDesignAttack } from '#components/design/use-design-attack.ts';
import { Button } from '#components/ui/button.tsx';
import { type Design, describeDesign } from '#lib/practice/attack/design.ts';
import type { DesignWords } from '#lib/practice/design/diagram.ts';

type Props = {
  readonly recommended: Design;
  /** The practice question that serves as the example. */
  readonly questionId: string;
  readonly words: DesignWords;
  readonly otherAction: ReactNode;
  readonly onward: ReactNode;
  readonly children: ReactNode;
};

export function RecommendedDesign({ recommended, questionId, children, ...rest }: Props): ReactNode {
  const [design, setDesign] = useState(recommended);
  return (
    <QuestionDesign design={design} onChoose={setDesign} attack={useDesignAttack(questionId, design)} {...rest}>
      {describeDesign(design) !== describeDesign(recommended) && (
        <Button variant="plain" className="px-0!" onClick={() => setDesign(recommended)}>
          Back to the recommended design
        </Button>
      )}
      {children}
    </QuestionDesign>
  );
}
