'use client';
// Moves a step that cannot be done offline to another evening.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { endCurrentStep } from '#lib/browser/evening.ts';
import { useGoOn } from './use-go-on.ts';

export function SkipStep(): ReactNode {
  const { goOn, busy } = useGoOn();
  return (
    <Button variant="primary" disabled={busy} onClick={() => goOn(() => endCurrentStep('moved'))}>
      Skip it tonight
    </Button>
  );
}
