'use client';
// The answers of a round: those that the server has, those that wait in the outbox, and those given on this page.
import { useRouter } from 'next/navigation';
import { useEffect, useLayoutEffect, useState } from 'react';
import { askAgain } from '#lib/browser/me.ts';
import { onReturn } from '#lib/browser/offline/on-return.ts';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { answersTo, type GivenAnswer, isRight, type RoundAnswer, type RoundQuestion } from '#lib/quiz/round-state.ts';
import { notStated } from '#lib/quiz/sureness.ts';

type Visit = { readonly since: number; readonly given: readonly GivenAnswer[]; readonly explained?: GivenAnswer };
type OpenRound = Visit & { readonly answers: readonly RoundAnswer[]; readonly change: (to: Visit) => void };

/** After “Read that section” and Back, the router shows the page with the saved answers that it had at first. */
let lastVisit: Visit | undefined;

function waitingAnswers(questions: readonly RoundQuestion[], since: number): readonly GivenAnswer[] {
  return outbox.waiting().flatMap((one) => {
    if (one.kind !== 'answer' || one.input.since !== since) return [];
    const { quizId, given, sureness = notStated } = one.input;
    const question = questions.find(({ quiz }) => quiz.id === quizId);
    return question ? { quizId, given, sureness, correct: isRight(question, given), at: one.at ?? 0, late: false } : [];
  });
}

export function useRound(questions: readonly RoundQuestion[], saved: readonly RoundAnswer[], since: number): OpenRound {
  const router = useRouter();
  const [visit, setVisit] = useState<Visit>(lastVisit?.since === since ? lastVisit : { since, given: [] });
  // In a layout effect, so that a reload does not flash a question that is answered.
  useLayoutEffect(() => {
    setVisit((before) => ({ ...before, given: [...before.given, ...waitingAnswers(questions, since)] }));
  }, [questions, since]);
  useEffect(() => {
    lastVisit = visit;
  }, [visit]);
  // Offline, a refresh would replace this page by the browser's error page.
  useEffect(() => onReturn(async () => (await askAgain()) && router.refresh(), { isCostly: true }), [router]);
  return { ...visit, answers: answersTo(questions, [...saved, ...visit.given]), change: setVisit };
}
