'use client';
// Three cards on what the runs have shown. They have the grades and keys of any card. Keeping them leads to
// the interview date.
import { useRouter } from 'next/navigation';
import { type ReactNode, useRef, useState } from 'react';
import { grading, once } from '#components/cards/card-keys.ts';
import { LessonGrades } from '#components/cards/lesson-grades.tsx';
import { useKeys } from '#components/question/keys.ts';
import { useSave } from '#components/sync/use-save.ts';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { gradeInLesson, lessonGradeOf } from '#lib/browser/lesson-grades.ts';
import { keeping } from '#lib/browser/save.ts';
import type { Card } from '#lib/cards/card.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';

export function StarterCards({ cards, again }: { cards: readonly Card[]; again: () => void }) {
  const router = useRouter();
  const { state, save } = useSave();
  const ungradedNow = (): readonly Card[] => cards.filter(({ id }) => !lessonGradeOf(id));
  const [ungraded, setUngraded] = useState(ungradedNow);
  const [opened, setOpened] = useState<readonly string[]>([]);
  const list = useRef<HTMLOListElement>(null);
  const current = opened.findLast((id) => !lessonGradeOf(id)) ?? ungraded[0]?.id;
  // The pressed button goes away, and would take the focus with it.
  const holdFocus = (id: string): void => list.current?.querySelector<HTMLElement>(`[data-card="${id}"]`)?.focus();
  function show(id: string): void {
    setOpened([...opened, id]);
    holdFocus(id);
  }
  function grade(id: string, given: GradeNumber): void {
    gradeInLesson(id, given);
    setUngraded(ungradedNow);
    holdFocus(id);
  }
  useKeys((key) => {
    if (!current) return undefined;
    if (opened.includes(current)) return grading(key, (given) => grade(current, given));
    return key === ' ' ? once(() => show(current)) : undefined;
  });
  async function keep(): Promise<void> {
    if (await save(...ungraded.map(({ id }) => keeping(id)))) router.push('/plan');
  }
  return (
    <div className="mt-1.5 max-w-[42rem]" {...pressOnce}>
      <p>Grade them or keep them, and they come back in your cards.</p>
      <ol ref={list} className="mt-4 grid grid-cols-1 gap-2.5">
        {cards.map((card) => (
          <Recall
            key={card.id}
            card={card}
            isOpen={opened.includes(card.id)}
            hasKeys={card.id === current}
            given={lessonGradeOf(card.id)}
            show={() => show(card.id)}
            grade={(given) => grade(card.id, given)}
          />
        ))}
      </ol>
      <div className="mt-5 flex flex-wrap items-center gap-x-4 gap-y-3">
        {state !== 'saved' && (
          <Button variant="primary" onClick={keep} disabled={state === 'saving'}>
            Keep them, and plan my evenings
          </Button>
        )}
        <p role="status" className={state === 'saved' ? '' : 'sr-only'}>
          {state === 'saved' && 'Kept.'}
        </p>
        {state !== 'saved' && (
          <Button variant="plain" className="px-0!" onClick={again}>
            From the start
          </Button>
        )}
      </div>
    </div>
  );
}

type RecallProps = {
  readonly card: Card;
  readonly isOpen: boolean;
  readonly hasKeys: boolean;
  readonly given: GradeNumber | undefined;
  readonly show: () => void;
  readonly grade: (given: GradeNumber) => void;
};

function Recall({ card, isOpen, hasKeys, given, show, grade }: RecallProps): ReactNode {
  return (
    <li className={`raised-sheet pb-2 sm:px-6 sm:pt-5 sm:pb-3 ${hasKeys ? '' : '[&_kbd]:invisible'}`}>
      <p data-card={card.id} tabIndex={-1} className="question-title text-lg/[1.3] sm:text-xl/[1.35]">
        <InlineCode text={card.question} />
      </p>
      <p aria-live="polite" className={isOpen || given ? 'card-answer' : undefined}>
        {(isOpen || given) && <InlineCode text={card.answer} />}
      </p>
      {given ? (
        <p role="status" className="mt-3 mb-2 flex min-h-14 items-center text-sm text-muted">
          {given === 1 ? 'You missed it.' : 'You knew it.'}
        </p>
      ) : isOpen ? (
        <div className="mt-3 mb-2">
          <LessonGrades cardId={card.id} grade={grade} />
        </div>
      ) : (
        <Button variant="plain" className="px-0!" onClick={show}>
          Show answer <Kbd>space</Kbd>
        </Button>
      )}
    </li>
  );
}
