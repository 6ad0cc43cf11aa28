'use client';
import { useKeys } from '#components/question/keys.ts';
// The keys of a review: those of any card, u to undo, and s to set aside.
import { isTypedWrong } from '#lib/cards/review/session-state.ts';
import { grading } from '../card-keys.ts';
import type { ReviewSession } from './use-session.ts';

export function useReviewKeys({ state, current, undo, setAside, grade, reveal }: ReviewSession): void {
  useKeys((key) => {
    if (key === 'u') return undo;
    if (key === 's') return setAside;
    if (state.revealed) return grading(key, grade, isTypedWrong(state));
    return current && (key === ' ' || key === 'Enter') ? () => reveal(null) : undefined;
  });
}
