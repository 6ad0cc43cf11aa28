'use client';
// The keys of a review.
import { useEffect } from 'react';
import { isShortcut } from '#components/ui/shortcut.ts';
import type { GradeNumber } from '#lib/study/schedule.ts';

import type { Review } from './use-session.ts';

export function useReviewKeys({ state, current, reveal, grade, setAside, undo }: Review): void {
  useEffect(() => {
    function press(event: KeyboardEvent) {
      if (!isShortcut(event)) return;
      const onControl = event.target instanceof HTMLElement && event.target.closest('a, button, summary') !== null;
      if (event.key === 'u') return undo();
      if (event.key === 's') return setAside();
      if ((event.key === ' ' || event.key === 'Enter') && !onControl && current && !state.revealed) {
        event.preventDefault();
        reveal();
      }
      if (state.revealed && ['1', '2', '3', '4'].includes(event.key)) grade(Number(event.key) as GradeNumber);
    }
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [current, grade, reveal, setAside, state.revealed, undo]);
}
