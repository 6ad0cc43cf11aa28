'use client';
// The answers of a round: those that the server has, those that wait in this browser, and those given on this page.
import { useRouter } from 'next/navigation';
import { useEffect, useLayoutEffect, useState } from 'react';
import { nextTime, rowsNamed, saveDraftRows } from '#lib/browser/drafts/store.ts';
import { askAgain } from '#lib/browser/me.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { answersTo, type GivenAnswer, isRight, type RoundAnswer, type RoundQuestion } from '#lib/quiz/round-state.ts';
import { drillsIn, roundDraftName } from '#lib/sync/round-draft.ts';

type Visit = { readonly id: string; readonly given: readonly RoundAnswer[]; readonly explained?: GivenAnswer };
type OpenRound = Visit & { readonly answers: readonly RoundAnswer[]; readonly change: (to: Visit) => void };

/** After “Read that section” and Back, the router shows the page with the saved answers that it had at first. */
let lastVisit: Visit | undefined;

/** Enough for a round on each chapter, and several of drills. */
const maxDrafts = 100;

/** Lets “Quiz” find the round again. The server stores no answer to a drill, so each gets a draft of its own. */
export function keepRound(id: string, address: string, drills: readonly RoundAnswer[]): void {
  const writer = drills.length > 0 ? `${id}_${newId()}` : id;
  const others = rowsNamed(roundDraftName).filter((row) => row.value && row.writer !== writer);
  const dropped = others.slice(maxDrafts - 1).map((row) => ({ ...row, value: null }));
  const value = JSON.stringify({ address, drills });
  saveDraftRows(roundDraftName, [{ writer, at: nextTime(roundDraftName), value }, ...dropped], true);
  void outbox.flush();
}

function waitingAnswers(questions: readonly RoundQuestion[], id: string): readonly RoundAnswer[] {
  const unsent = outbox.waiting().flatMap((one) => {
    if (one.kind !== 'answer' || one.input.round !== id) return [];
    const { quizId, given, sureness = null } = one.input;
    const question = questions.find(({ quiz }) => quiz.id === quizId);
    return question ? { quizId, sureness, correct: isRight(question, given) } : [];
  });
  return [...unsent, ...drillsIn(rowsNamed(roundDraftName), id)];
}

export function useRound(questions: readonly RoundQuestion[], saved: readonly RoundAnswer[], id: string): OpenRound {
  const router = useRouter();
  const [visit, setVisit] = useState<Visit>(lastVisit?.id === id ? lastVisit : { id, given: [] });
  // In a layout effect, so that a reload does not flash a question that is answered.
  useLayoutEffect(() => {
    setVisit((before) => ({ ...before, given: [...before.given, ...waitingAnswers(questions, id)] }));
  }, [questions, id]);
  useEffect(() => {
    lastVisit = visit;
  }, [visit]);
  useEffect(() => {
    async function catchUp(): Promise<boolean> {
      // Offline, a refresh would replace this page by the browser's error page.
      const isOnline = await askAgain();
      if (isOnline) router.refresh();
      return isOnline;
    }
    // The answer to a drill is saved as a draft.
    return onChange(catchUp, { topic: 'drafts' });
  }, [router]);
  // As on the server, a wrong answer goes before a right one from another device.
  const known = [...visit.given, ...saved].toSorted((one, two) => Number(one.correct) - Number(two.correct));
  return { ...visit, answers: answersTo(questions, known), change: setVisit };
}
