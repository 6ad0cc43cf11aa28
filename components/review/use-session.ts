'use client';
// Connects the state of a review to the clock and the outbox.
import { useCallback, useReducer, useState } from 'react';
import { serverTime } from '#components/shell/server-time.ts';
import { useOutbox } from '#components/sync/use-outbox.ts';
import type { GradeNumber } from '#lib/study/schedule.ts';
import type { SessionProps } from './session-props.ts';
import { shownCard, startSession, step } from './session-state.ts';

export type Review = ReturnType<typeof useSession>;

export function useSession(props: SessionProps) {
  const { viewerId, cards, faces, today } = props;
  /** From the first render, since the server may render the page again during the session. */
  const [madeAt] = useState(props.now);
  const [state, dispatch] = useReducer(step, null, () => startSession(cards, madeAt, today, faces));
  const [now, setNow] = useState(madeAt);
  /** The typed answer, if the card asks for a number. */
  const [typed, setTyped] = useState<number | null>(null);
  const { push, sending } = useOutbox(viewerId, (operation, answer) => {
    if (answer.kind !== 'stale' && answer.kind !== 'saved') {
      return dispatch({ kind: 'refused', cardId: operation.cardId });
    }
    const { kind, version, memory, aside } = answer;
    dispatch({ kind, cardId: operation.cardId, version, memory, aside, now: serverTime(madeAt) });
  });
  const last = state.done.at(-1);
  const current = shownCard(state);

  const reveal = useCallback(
    (answer: number | null = null) => {
      setTyped(answer);
      setNow(serverTime(madeAt));
      dispatch({ kind: 'reveal' });
    },
    [madeAt],
  );

  const grade = useCallback(
    (given: GradeNumber) => {
      if (!current || !state.revealed) return;
      const at = serverTime(madeAt);
      const { id: cardId, version: seenVersion } = current;
      push({ kind: 'grade', reviewId: crypto.randomUUID(), at, cardId, seenVersion, grade: given });
      dispatch({ kind: 'grade', grade: given, now: at });
      setNow(at);
    },
    [current, madeAt, push, state.revealed],
  );

  const setAside = useCallback(() => {
    if (!current) return;
    const at = serverTime(madeAt);
    const { id: cardId, version: seenVersion } = current;
    push({ kind: 'aside', reviewId: crypto.randomUUID(), at, cardId, seenVersion });
    dispatch({ kind: 'aside', now: at });
    setNow(at);
  }, [current, madeAt, push]);

  const undo = useCallback(() => {
    const card = state.cards.find(({ id }) => id === last?.cardId);
    if (!card) return;
    push({ kind: 'undo', reviewId: crypto.randomUUID(), cardId: card.id, seenVersion: card.version });
    // The typed answer belongs to another question.
    setTyped(null);
    const at = serverTime(madeAt);
    dispatch({ kind: 'undo', now: at });
    setNow(at);
  }, [last, madeAt, push, state.cards]);

  return { state, now, typed, sending, last, current, reveal, grade, setAside, undo };
}
