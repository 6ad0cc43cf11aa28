// The pure reducer of a review. The next card shows at once; the server's answer only corrects it.

import { cardAsked } from '../card-face.ts';
import { plainQuestion } from '../gaps.ts';
import { missedAfter } from '../schedule/mistake.ts';
import { type GradeNumber, graded, type Memory, newMemory } from '../schedule/schedule.ts';
import { type DoneCard, type SessionCard, type SessionState, showNext, shownCard } from './session-state.ts';

/** The id and the time of an operation. */
type Stamp = { readonly id: string; readonly now: number };

/** A card as the server has it. */
type ServerCard = {
  readonly now: number;
  readonly cardId: string;
  readonly version: number;
  readonly memory: Memory | null;
  readonly aside?: boolean | undefined;
};

/** The page has asked how its cards stand. */
type FetchedCard = ServerCard & { readonly kind: 'fetched'; readonly missedAt?: number | undefined };

export type SessionStep =
  | { readonly kind: 'reveal'; readonly typed: number | null }
  | (Stamp & { readonly kind: 'grade'; readonly grade: GradeNumber })
  /** Without `cardId`, the card on the screen. A question can also be set aside after its turn. */
  | (Stamp & { readonly kind: 'aside'; readonly cardId?: string })
  | (Stamp & { readonly kind: 'undo' })
  /** The answer to an operation. `stale`: the server refused it because the card had changed. */
  | (Stamp & ServerCard & { readonly kind: 'stale' | 'saved' })
  | FetchedCard
  /** The server did not save an operation, for instance because the card was deleted. */
  | { readonly kind: 'refused'; readonly cardId: string };

const cardIn = ({ cards }: SessionState, id: string): SessionCard | undefined => cards.find((card) => card.id === id);

function withCard(state: SessionState, next: SessionCard): SessionState {
  if (!cardIn(state, next.id)) return { ...state, cards: [next, ...state.cards] };
  return { ...state, cards: state.cards.map((card) => (card.id === next.id ? next : card)) };
}

function withSent(state: SessionState, card: SessionCard, id: string): SessionState {
  return { ...withCard(state, card), sent: { ...state.sent, [card.id]: id }, notice: null };
}

function keepSteps(state: SessionState, keeps: (done: DoneCard) => boolean): SessionState {
  return { ...state, done: state.done.filter(keeps), undoable: state.undoable.filter(keeps) };
}

/** Grades the card on the screen, or sets it aside if `grade` is null. */
function finish(state: SessionState, grade: GradeNumber | null, { id, now }: Stamp): SessionState {
  const before = shownCard(state);
  if (!before) return state;
  const change =
    grade === null
      ? { aside: true }
      : {
          memory: graded(before.id, before.memory, grade, now, state.weights),
          missedAt: missedAfter(before.id, before.missedAt, { kind: 'grade', grade, at: now }, state.today),
          front: undefined,
          last: undefined,
          ahead: undefined,
        };
  const next = withSent(state, { ...before, ...change, version: before.version + 1 }, id);
  const done = { id, cardId: before.id, before, grade, revealed: state.revealed, date: state.today.date };
  return showNext({ ...next, done: [...state.done, done], undoable: [...state.undoable, done] }, now);
}

/** The version that the card of a step has now, even if the card is not in this session. */
export function versionAfter(state: SessionState, { before }: DoneCard): number {
  return Math.max(cardIn(state, before.id)?.version ?? 0, before.version + 1);
}

function undo(state: SessionState, { id, now }: Stamp): SessionState {
  const last = state.undoable.at(-1);
  if (!last) return state;
  // The text may have been edited since.
  const { card } = cardIn(state, last.cardId) ?? last.before;
  const next = withSent(state, { ...last.before, card, version: versionAfter(state, last) + 1 }, id);
  const undone = keepSteps(next, (done) => done.id !== last.id);
  // A plan asks each card once.
  const hadItsTurn = undone.planned && undone.done.some(({ cardId }) => cardId === card.id);
  return hadItsTurn ? showNext(undone, now) : { ...undone, shown: card.id, revealed: last.revealed, typed: null };
}

const maxQuote = 200;

/** A sentence about a card, named by the question that the learner last saw. */
function noticeOn({ faces, shown, done }: SessionState, now: SessionCard, words: string): string {
  const before = shown === now.id ? undefined : done.findLast(({ cardId }) => cardId === now.id)?.before;
  const { card, memory } = before ?? now;
  const question = plainQuestion(cardAsked(card, faces[card.id], memory.reps));
  return `“${question.slice(0, maxQuote)}${question.length > maxQuote ? '…' : ''}” ${words}`;
}

const elsewhere = ({ aside }: ServerCard): string =>
  `was ${aside ? 'set aside' : 'reviewed'} in another tab or on another device`;

const caughtUpNotice = 'This round has caught up with your other tab or device.';

/** Takes the server's state of a card that has changed elsewhere. */
function replaced(state: SessionState, old: SessionCard, { version, memory, aside, now }: ServerCard): SessionState {
  const next = withCard(state, {
    ...old,
    version,
    memory: memory ?? newMemory(now),
    aside,
    front: undefined,
    last: undefined,
    ahead: undefined,
  });
  return state.shown === null || state.shown === old.id ? showNext(next, now) : next;
}

function stale(state: SessionState, old: SessionCard, answer: ServerCard): SessionState {
  const next = keepSteps(replaced(state, old, answer), ({ cardId }) => cardId !== old.id);
  return { ...next, notice: noticeOn(state, old, `${elsewhere(answer)}, so your change here was not saved.`) };
}

function saved(state: SessionState, old: SessionCard, answer: Stamp & ServerCard): SessionState {
  const { id, version, memory, aside } = answer;
  const lastSent = state.sent[old.id];
  // Only the answer to the last operation includes all that was done here.
  const isNewest = lastSent === undefined ? version > old.version : lastSent === id;
  if (!memory || !isNewest) return state;
  if (memory.reps === old.memory.reps && !aside === !old.aside) return withCard(state, { ...old, version, memory });
  const next = replaced(state, old, answer);
  return state.shown === old.id
    ? { ...next, notice: noticeOn(state, old, `${elsewhere(answer)}. That still counts.`) }
    : next;
}

function fetched(state: SessionState, old: SessionCard, card: FetchedCard): SessionState {
  const { version, memory, aside, missedAt } = card;
  if (!memory || version <= old.version) return state;
  if (memory.reps === old.memory.reps && !aside === !old.aside)
    return withCard(state, { ...old, version, memory, missedAt });
  const next = keepSteps(replaced(state, { ...old, missedAt }, card), ({ cardId }) => cardId !== old.id);
  return state.shown === old.id ? { ...next, notice: state.notice ?? caughtUpNotice } : next;
}

export function step(state: SessionState, action: SessionStep): SessionState {
  switch (action.kind) {
    case 'reveal':
      return state.shown ? { ...state, revealed: true, typed: action.typed, notice: null } : state;
    case 'grade':
      return state.revealed ? finish(state, action.grade, action) : state;
    case 'aside':
      return finish({ ...state, shown: action.cardId ?? state.shown }, null, action);
    case 'undo':
      return undo(state, action);
  }
  const old = cardIn(state, action.cardId);
  if (!old) return state;
  if (action.kind === 'fetched') return fetched(state, old, action);
  if (action.kind !== 'refused') return (action.kind === 'stale' ? stale : saved)(state, old, action);
  const notice = noticeOn(state, old, 'could not be saved. Reload the page to continue.');
  return { ...keepSteps(state, ({ cardId }) => cardId !== old.id), notice };
}
