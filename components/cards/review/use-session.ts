'use client';
// Connects the state of a review to the clock and the outbox.
import { useEffect, useState, useSyncExternalStore } from 'react';
import { logAnswer } from '#components/quiz/save-answer.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import type { OutboxState } from '#lib/browser/outbox/outbox.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import { isRetry, maySetAside, outlookOf, stepToUndo } from '#lib/cards/review/judged.ts';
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
import { isQuestionCard } from '#lib/quiz/question-card.ts';
import type { QuizResponse } from '#lib/quiz/quiz.ts';
import { isRight } from '#lib/quiz/round-state.ts';
import type { CardOperation } from '#lib/sync/operation.ts';
import { catchUp } from './catch-up.ts';
import { resumeSession, type SessionStore } from './resume-session.ts';
import { useOutbox, withWaiting } from './use-outbox.ts';

/** The answer to a missed question. `outlook` says what becomes of the mistake. */
type Judged = { readonly given: QuizResponse; readonly correct: boolean; readonly outlook: string };

export type ReviewSession = {
  readonly state: SessionState;
  /** When the cards were dealt. */
  readonly now: number;
  readonly sending: OutboxState;
  readonly current: SessionCard | null;
  /** The step that an undo takes back. */
  readonly last: DoneCard | undefined;
  /** While a missed question shows its verdict. */
  readonly judged: Judged | null;
  answer(given: QuizResponse): void;
  next(): void;
  reveal(typed: number | null): void;
  grade(given: GradeNumber): void;
  /** Undefined if the card on the screen must be answered. */
  readonly setAside: (() => void) | undefined;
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
  const latest = useSyncExternalStore(store.subscribe, store.state, () => rendered);
  // A verdict is saved at once, so that a reload cannot take it back. The screen stays behind until it has been read.
  const [held, setHeld] = useState<{ readonly state: SessionState; readonly judged: Judged } | null>(null);
  const state = held?.state ?? latest;
  const { push, sending } = useOutbox(
    page.viewerId,
    ({ id, cardId }, answer) =>
      store.dispatch(
        'version' in answer ? { ...answer, id, cardId, now: serverTime(page.now) } : { kind: 'refused', cardId },
      ),
    // The bar counts neither chosen cards nor more than today's share. An essential may be a visitor's first grade.
    () => (page.chosen || page.hasEssentials || location.search ? 0 : cardsLeft(store.state(), page.now).length),
  );
  useEffect(() => onChange(() => catchUp(store, page.now)), [store, page.now]);
  const current = shownCard(state);
  const last = held ? undefined : stepToUndo(state);

  function send(operation: CardOperation & Stamp): void {
    push(operation);
    store.dispatch({ ...operation, now: operation.at });
  }

  function answer(given: QuizResponse): void {
    if (held || !current || !isQuestionCard(current.card)) return;
    const { asks } = current.card;
    const correct = isRight(asks, given);
    const stamp = stampFor(current, page.now);
    setHeld({ state, judged: { given, correct, outlook: outlookOf(state, correct, stamp.at) } });
    store.dispatch({ kind: 'reveal', typed: null });
    send({ ...stamp, kind: 'grade', grade: correct ? 3 : 1 });
    if (asks.isInQuiz && !isRetry(state, stamp.at)) logAnswer({ id: newId(), quizId: asks.quiz.id, given });
  }

  // Under a verdict, the question is one grade ahead of the screen. A right answer needs no way out.
  const toSetAside = held ? !held.judged.correct && latest.cards.find(({ id }) => id === current?.id) : current;

  function setAside(card: SessionCard): void {
    setHeld(null);
    send({ ...stampFor(card, page.now), kind: 'aside' });
  }

  return {
    state,
    now: page.now,
    sending,
    current,
    last,
    judged: held?.judged ?? null,
    answer,
    next: () => setHeld(null),
    reveal: (typed) => store.dispatch({ kind: 'reveal', typed }),
    grade(grade) {
      if (current && state.revealed) send({ ...stampFor(current, page.now), kind: 'grade', grade });
    },
    setAside: toSetAside && maySetAside(toSetAside) ? () => setAside(toSetAside) : undefined,
    undo() {
      if (!last) return;
      const stamp = stampFor({ ...last.before, version: versionAfter(state, last) }, page.now);
      send({ ...stamp, kind: 'undo', undoes: last.id, restores: last.before.memory });
    },
  };
}
