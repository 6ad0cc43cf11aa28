'use client';
// An end of the wizard, and the button that replaces it with saying its sentence from memory. The whole end goes,
// because its title, its path and its longer answer all repeat the sentence.
import dynamic from 'next/dynamic';
import { createContext, type ReactNode, use, useEffect, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { MainButton } from '#components/ui/screen.tsx';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { useDraft } from '#lib/browser/drafts/use-draft.ts';
import type { Recall } from '#lib/wizard/recall.ts';
import { focusHeading } from './focus.tsx';

const RecallScreens = dynamic(() => import('./recall-screens.tsx').then((file) => file.RecallScreens), {
  loading: () => <p className="page text-muted">Loading…</p>,
});

const StartRecall = createContext<() => void>(() => {});

/** `said` is null until the learner asks to compare, and empty if they only spoke. */
type Progress = { readonly isStarted: boolean; readonly said: string | null };

const notStarted: Progress = { isStarted: false, said: null };

export function Recallable({ recall, children }: { recall: Recall; children: ReactNode }): ReactNode {
  const { value, change, drop } = useDraft<Progress>(`${recall.draftName}.progress`, notStarted, {
    parse: ({ isStarted, said }) =>
      isStarted ? { isStarted: true, said: typeof said === 'string' ? said : null } : null,
    textOf: () => '',
  });
  // A reload goes on where the learner was. A new walk to this end shows the advice first.
  const [mayOpen, setMayOpen] = useState(!useHydrated());
  const isOpen = mayOpen && value.isStarted;
  const wasOpen = useRef(false);

  useEffect(() => {
    if (wasOpen.current && !isOpen) {
      focusHeading();
      window.scrollTo(0, 0);
    }
    wasOpen.current = isOpen;
  }, [isOpen]);

  function start(): void {
    setMayOpen(true);
    change({ isStarted: true, said: null });
  }

  return (
    <StartRecall value={start}>
      {isOpen ? (
        <RecallScreens
          recall={recall}
          said={value.said}
          onSaid={(said) => change({ said })}
          onAgain={start}
          onBack={() => drop(notStarted)}
        />
      ) : (
        children
      )}
      <EnterClicksMainButton />
    </StartRecall>
  );
}

/** It follows `StepEnd` in the bar. During an evening, that is the main button, and this one stands beside it. */
export function RecallButton({ isMain }: { isMain: boolean }): ReactNode {
  const start = use(StartRecall);
  return (
    <>
      {isMain && (
        <span data-silent-tonight="" className="contents noscript:hidden" {...pressOnce}>
          <MainButton onClick={start}>Say it from memory</MainButton>
        </span>
      )}
      <span className={isMain ? 'hidden [[data-step-end]~&]:contents' : 'contents noscript:hidden'} {...pressOnce}>
        <Button className="min-h-13 py-1! leading-tight max-sm:w-28 max-sm:px-2" onClick={start}>
          Say it from memory
        </Button>
      </span>
    </>
  );
}
