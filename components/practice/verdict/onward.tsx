// The buttons under a verdict. Saying it again leads while something is to fix or was not judged.
import type { ReactNode } from 'react';
import type { StepButtonProps } from '#components/plan/step-button.tsx';
import { StepEnd } from '#components/plan/step-end.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button, buttonClass } from '#components/ui/button.tsx';
import { Actions, MainButton, MainLink } from '#components/ui/screen.tsx';

type Props = {
  /** Tonight's step, which has the button that leads on. */
  readonly step: Pick<StepButtonProps, 'kind' | 'id'> | undefined;
  readonly next: readonly [href: string, name: string];
  readonly leadsAgain: boolean;
  readonly isNewAnswer?: boolean;
  readonly onSayAgain: () => void;
};

export function Onward({ step, next: [href, name], leadsAgain, isNewAnswer, onSayAgain }: Props): ReactNode {
  const again = isNewAnswer ? 'New answer' : 'Say it again';
  return (
    <Actions>
      {leadsAgain && <MainButton onClick={onSayAgain}>{again}</MainButton>}
      {step && <StepEnd {...step} isInBar isMain={!leadsAgain} isQuiet={leadsAgain} />}
      {!step && !leadsAgain && <MainLink href={href}>{name}</MainLink>}
      {!step && leadsAgain && (
        <Anchor
          href={href}
          className={`${buttonClass()} min-h-13 text-center max-sm:grow max-sm:basis-36 max-sm:px-2!`}
        >
          {name}
        </Anchor>
      )}
      {!leadsAgain && (
        <Button variant="plain" className="max-sm:px-1" onClick={onSayAgain}>
          {again}
        </Button>
      )}
    </Actions>
  );
}
