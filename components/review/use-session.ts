'use client';
// Connects the state of a review to the clock and the outbox.
import { useCallback, useMemo, useReducer, useState } from 'react';
import { serverTime } from '#components/shell/server-time.ts';
import { refreshMe } from '#components/shell/use-me.ts';
import type { GradeNumber } from '#lib/study/schedule.ts';
import { browserStorage, makeOutbox, useOutboxState } from './outbox.ts';
import type { SessionProps } from './session-props.ts';
import { shownCard, startSession, step } from './session-state.ts';

export type Review = ReturnType<typeof useSession>;

export function useSession(props: SessionProps) {
  const { viewerId, cards, faces, today, send } = props;
  /** From the first render, since the server may render the page again during the session. */
  const [madeAt] = useState(props.now);
  const [state, dispatch] = useReducer(step, null, () => startSession(cards, madeAt, today, faces));
  const [now, setNow] = useState(madeAt);
  /** The typed answer, if the card asks for a number. */
  const [typed, setTyped] = useState<number | null>(null);
  const outbox = useMemo(
    () =>
      makeOutbox(
        (operation) => send({ ...operation, viewerId }),
        browserStorage(viewerId),
        (operation, answer) => {
          refreshMe();
          if (answer.kind !== 'stale' && answer.kind !== 'saved') {
            return dispatch({ kind: 'refused', cardId: operation.cardId });
          }
          const { kind, version, memory, aside } = answer;
          dispatch({ kind, cardId: operation.cardId, version, memory, aside, now: serverTime(madeAt) });
        },
      ),
    [madeAt, send, viewerId],
  );
  const sending = useOutboxState(outbox);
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
      outbox.push({ kind: 'grade', reviewId: crypto.randomUUID(), cardId, seenVersion, grade: given });
      dispatch({ kind: 'grade', grade: given, now: at });
      setNow(at);
    },
    [current, madeAt, outbox, state.revealed],
  );

  const setAside = useCallback(() => {
    if (!current) return;
    const at = serverTime(madeAt);
    const { id: cardId, version: seenVersion } = current;
    outbox.push({ kind: 'aside', reviewId: crypto.randomUUID(), cardId, seenVersion });
    dispatch({ kind: 'aside', now: at });
    setNow(at);
  }, [current, madeAt, outbox]);

  const undo = useCallback(() => {
    const card = state.cards.find(({ id }) => id === last?.cardId);
    if (!card) return;
    outbox.push({ kind: 'undo', reviewId: crypto.randomUUID(), cardId: card.id, seenVersion: card.version });
    // The typed answer belongs to another question.
    setTyped(null);
    const at = serverTime(madeAt);
    dispatch({ kind: 'undo', now: at });
    setNow(at);
  }, [last, madeAt, outbox, state.cards]);

  return { state, now, typed, sending, last, current, reveal, grade, setAside, undo };
}
