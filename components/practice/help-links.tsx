// The one control for the three degrees of help: template, own words, mock.
import type { MouseEvent, ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { type Help, helpHref, helps } from '#lib/practice/help.ts';

const helpNames: Readonly<Record<Help, string>> = { template: 'Template', words: 'Own words', mock: 'Mock interview' };

type ChoiceProps = {
  readonly current: Help | undefined;
  readonly hrefOf: (help: Help) => string;
  readonly onChoose?: (help: Help, press: MouseEvent) => void;
};

export function HelpChoice({ current, hrefOf, onChoose }: ChoiceProps): ReactNode {
  return (
    <nav aria-label="How to answer" className="help-choice">
      {helps.map((help) => (
        <Anchor
          key={help}
          href={hrefOf(help)}
          aria-current={help === current || undefined}
          {...(onChoose && { onClick: (press) => onChoose(help, press) })}
        >
          {helpNames[help]}
        </Anchor>
      ))}
    </nav>
  );
}

/** Under one question. `current` is the help that this page gives. */
export function HelpLinks({
  questionId,
  current,
}: {
  readonly questionId: string;
  readonly current?: Help;
}): ReactNode {
  return <HelpChoice current={current} hrefOf={(help) => helpHref(questionId, help)} />;
}
