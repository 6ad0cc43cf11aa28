'use client';
// The button to the next step, which may stand in the thumb's bar. A lesson uses `StepButton`, and so loads no bar.
import { Fragment, type ReactNode } from 'react';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { StepButton, type StepButtonProps } from './step-button.tsx';

/** `isInBar`: the caller has the bar. */
export function StepEnd({ isInBar = false, ...step }: StepButtonProps & { readonly isInBar?: boolean }): ReactNode {
  const barClass = step.isQuiet ? 'min-h-13' : step.isMain || isInBar ? mainButtonClass : undefined;
  return <StepButton {...step} barClass={barClass} Frame={step.isMain && !isInBar ? Actions : Fragment} />;
}
