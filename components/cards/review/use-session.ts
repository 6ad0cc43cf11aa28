'use client';
// Connects the state of a review to the clock and the outbox.
import { useState, useSyncExternalStore } from 'react';
import type { OutboxState } from '#lib/browser/outbox/outbox.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import {
  cardsLeft,
  type DoneCard,
  type SessionCard,
  type SessionState,
  shownCard,
  startSession,
} from '#lib/cards/review/session-state.ts';
import { versionAfter } from '#lib/cards/review/session-step.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import type { CardOperation } from '#lib/sync/operation.ts';
import { resumeSession, type SessionStore } from './resume-session.ts';
import { useOutbox, withWaiting } from './use-outbox.ts';

export type ReviewSession = {
  readonly state: SessionState;
  /** When the cards were dealt. */
  readonly now: number;
  readonly sending: OutboxState;
  readonly current: SessionCard | null;
  /** The step that an undo takes back. */
  readonly last: DoneCard | undefined;
  reveal(typed: number | null): void;
  grade(given: GradeNumber): void;
  setAside(): void;
  undo(): void;
};

/** The session as the server renders it, and as the browser continues it. */
function openSession({
  viewerId,
  cards,
  now,
  today,
  faces,
  weights = null,
  planned,
  round,
}: SessionProps): [SessionState, SessionStore] {
  const rendered = startSession(cards, now, today, faces, weights, planned);
  if (typeof window === 'undefined')
    return [rendered, { state: () => rendered, dispatch() {}, subscribe: () => () => {} }];
  const start = startSession(withWaiting(cards, viewerId, weights), now, today, faces, weights, planned);
  return [rendered, resumeSession(viewerId, start, now, serverTime(now), round)];
}

type Stamp = Pick<CardOperation, 'id' | 'cardId' | 'seenVersion'> & { readonly at: number };

function stampFor({ id, version, memory }: SessionCard, madeAt: number): Stamp {
  // The log is folded in order of time, so a slow clock must not put a grade before the last one.
  const at = Math.max(serverTime(madeAt), memory.lastReview ?? 0);
  return { id: newId(), cardId: id, seenVersion: version, at };
}

export function useSession(page: SessionProps): ReviewSession {
  const [[rendered, store]] = useState(() => openSession(page));
  const state = useSyncExternalStore(store.subscribe, store.state, () => rendered);
  const { push, sending } = useOutbox(
    page.viewerId,
    ({ id, cardId }, answer) =>
      store.dispatch(
        'version' in answer ? { ...answer, id, cardId, now: serverTime(page.now) } : { kind: 'refused', cardId },
      ),
    // The server does not count chosen cards, unseen essentials, or more cards than today's share.
    () => (page.chosen || page.hasEssentials || location.search ? 0 : cardsLeft(store.state(), page.now).length),
  );
  const current = shownCard(state);
  const last = state.undoable.at(-1);

  function send(operation: CardOperation & Stamp): void {
    push(operation);
    store.dispatch({ ...operation, now: operation.at });
  }

  return {
    state,
    now: page.now,
    sending,
    current,
    last,
    reveal: (typed) => store.dispatch({ kind: 'reveal', typed }),
    grade(grade) {
      if (current && state.revealed) send({ ...stampFor(current, page.now), kind: 'grade', grade });
    },
    setAside() {
      if (current) send({ ...stampFor(current, page.now), kind: 'aside' });
    },
    undo() {
      if (!last) return;
      const stamp = stampFor({ ...last.before, version: versionAfter(state, last) }, page.now);
      send({ ...stamp, kind: 'undo', undoes: last.id, restores: last.before.memory });
    },
  };
}
