'use client';
// The button at the end of tonight's part of a lesson, before the heading where the next evening continues.
import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useEvening } from '#lib/browser/evening.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { StepEnd } from './step-end.tsx';

/** The block of the lesson that contains this heading. */
function blockOf(anchor: string): HTMLElement | null {
  const heading = document.getElementById(anchor);
  return heading?.closest<HTMLElement>('.prose > *') ?? null;
}

export function StopHere({ slug }: { slug: string }) {
  const evening = useEvening();
  const step = evening?.steps[currentStep(evening)];
  const until = step?.kind === 'lesson' && step.id === slug ? step.until : null;
  const [place, setPlace] = useState<HTMLElement | null>(null);
  useEffect(() => {
    const block = until ? blockOf(until) : null;
    if (!block) return;
    const container = document.createElement('div');
    block.before(container);
    setPlace(container);
    return () => {
      container.remove();
      setPlace(null);
    };
  }, [until]);
  return place && createPortal(<StepEnd kind="lesson" id={slug} />, place);
}
