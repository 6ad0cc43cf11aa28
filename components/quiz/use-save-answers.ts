'use client';
// Saves the answers of a round in the background. An answer that could not be saved is sent again with the next one, when the network
// is back, or when the reader asks for it. Each has its own id, so sending it twice changes nothing.
import { useEffect, useEffectEvent, useRef } from 'react';
import { type SaveResult, type Saving, useSave } from '#components/sync/use-save.tsx';
import type { Sureness } from '#lib/quiz/calibration.ts';
import type { RoundAnswer, RoundQuestion } from '#lib/quiz/round-state.ts';

export type SaveQuizAnswer = (input: {
  id: string;
  quizId: string;
  given: number[] | number;
  sureness?: Sureness;
}) => Promise<SaveResult>;

export function useSaveAnswers(
  questions: readonly RoundQuestion[],
  answers: readonly RoundAnswer[],
  saveAnswer: SaveQuizAnswer,
  markSaved: (id: string) => void,
): Saving {
  const saving = useSave();
  const { save, retry } = saving;
  const newest = useRef(answers);
  newest.current = answers;
  const savedIds = useRef(new Set<string>());

  async function sendUnsaved(): Promise<SaveResult> {
    let result: SaveResult = { kind: 'saved' };
    for (const [at, { id, given, sureness, kept }] of newest.current.entries()) {
      const quizId = questions[at]?.quiz.id;
      if (kept || quizId === undefined || savedIds.current.has(id)) continue;
      const plain = typeof given === 'number' ? given : [...given];
      const answer = await saveAnswer({ id, quizId, given: plain, sureness }).catch(() => ({ kind: 'failed' }));
      if (answer.kind === 'saved') {
        savedIds.current.add(id);
        markSaved(id);
      } else {
        result = answer;
      }
    }
    return result;
  }

  const saveAll = useEffectEvent(() => {
    if (answers.some(({ kept }) => !kept)) save(sendUnsaved);
  });
  const { length } = answers;
  useEffect(() => {
    if (length > 0) saveAll();
  }, [length]);
  useEffect(() => {
    window.addEventListener('online', retry);
    return () => window.removeEventListener('online', retry);
  }, [retry]);
  return saving;
}
