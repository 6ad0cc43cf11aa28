'use client';
// The grades of a card on a static page. They work at once, and say when the card returns as soon as that is known.
import { type ReactNode, useEffect, useState } from 'react';
import type { Returns } from '#lib/cards/review/returns.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { TwoGrades } from './two-grades.tsx';

const timeoutMs = 3_000;

async function fetchReturns(cardId: string): Promise<Returns | null> {
  const signal = AbortSignal.timeout(timeoutMs);
  const response = await fetch(`/api/returns?card=${cardId}`, { signal }).catch(() => null);
  if (response?.ok) return (await response.json()).returns;
  // Only a service worker can deliver the script now.
  return navigator.serviceWorker?.controller ? (await import('#lib/browser/deck-now.ts')).storedReturns(cardId) : null;
}

type Props = { readonly cardId: string; readonly grade: (given: GradeNumber) => void };

/** Mount it again for each card. */
export function LessonGrades({ cardId, grade }: Props): ReactNode {
  const [returns, setReturns] = useState<Returns | null>(null);
  useEffect(() => {
    fetchReturns(cardId).then(setReturns, () => setReturns(null));
  }, [cardId]);
  return <TwoGrades grade={grade} returns={returns} />;
}
