// Holds the state of a review, and continues it after a reload or a visit to another page.
import { userOfPage } from '#lib/browser/storage/browser-user.ts';
import {
  hasStep,
  storedAnswer,
  storedRound,
  storedSteps,
  storeOpenAnswer,
  storeRound,
  storeSteps,
  undoKey,
} from '#lib/browser/storage/review-storage.ts';
import {
  cardsDealt,
  cardsLeft,
  type SessionCard,
  type SessionState,
  showNext,
  shownCard,
} from '#lib/cards/review/session-state.ts';
import { type SessionStep, step } from '#lib/cards/review/session-step.ts';
import { listen } from '#lib/listen.ts';

/** After Back, the router shows a page with its first cards. So the tab remembers what happened since. */
type Visits = {
  /** The newest state of each card that was changed. */
  readonly cards: Map<string, SessionCard>;
  /** The last session, and when its page was rendered. */
  last?: { readonly madeAt: number; readonly state: SessionState };
};

const visitsByViewer = new Map<string, Visits>();

const newer = (one: SessionCard, other?: SessionCard): SessionCard =>
  other && other.version > one.version ? { ...other, card: one.card } : one;

function caughtUp(start: SessionState, madeAt: number, { cards, last }: Visits): SessionState {
  const state = last?.madeAt === madeAt ? { ...last.state, sent: {}, notice: null } : start;
  // `start` may include what another tab did.
  const given = new Map(start.cards.map((one) => [one.id, one]));
  const newest = (one: SessionCard): SessionCard => newer(newer(one, cards.get(one.id)), given.get(one.id));
  return { ...state, cards: state.cards.map(newest) };
}

const roundName = (viewerId: string, { today }: SessionState, round: string): string =>
  `${viewerId} ${today.date} ${round}`;

/** The server deals only what is left, so without its earlier steps a round would count a repeat as known at once. */
function withEarlierSteps(state: SessionState, name: string): SessionState {
  if (state.done.length > 0 || state.shown === null || state.planned) return state;
  // A card that was set aside and is dealt again has been brought back.
  const dealt = cardsDealt(state);
  const done = storedRound(name).filter(({ cardId, grade }) => grade !== null || !dealt.has(cardId));
  const met = new Set(done.map(({ cardId }) => cardId));
  return {
    ...state,
    done,
    cards: state.cards.map((card) => (met.has(card.id) ? { ...card, ahead: undefined } : card)),
  };
}

function withOpenAnswer(state: SessionState, viewerId: string, now: number): SessionState {
  const { cardId, reps, date, typed = null } = storedAnswer(viewerId);
  const open = cardsLeft(state, now).find(({ id, memory }) => id === cardId && memory.reps === reps);
  return open && date === state.today.date ? { ...state, shown: open.id, revealed: true, typed } : showNext(state, now);
}

function save(viewerId: string, before: SessionState, state: SessionState): void {
  if (state.undoable !== before.undoable) storeSteps(viewerId, before.undoable, state.undoable);
  const open = state.revealed ? shownCard(state) : null;
  storeOpenAnswer(
    viewerId,
    open && { cardId: open.id, reps: open.memory.reps, date: state.today.date, typed: state.typed },
  );
}

export type SessionStore = {
  state(): SessionState;
  dispatch(action: SessionStep): void;
  /** For one listener. */
  subscribe(listener: () => void): () => void;
};

/** Only for the browser. `start` is the session as the page gives it, and `madeAt` when that page was rendered. */
export function resumeSession(
  viewerId: string,
  start: SessionState,
  madeAt: number,
  now: number,
  round = '',
): SessionStore {
  const visits: Visits = visitsByViewer.get(viewerId) ?? { cards: new Map() };
  visitsByViewer.set(viewerId, visits);
  // A step of a plan does not undo the grades of an earlier one.
  const dealt = start.planned && cardsDealt(start);
  const undoable = storedSteps(viewerId).filter(
    ({ date, cardId }) => date === start.today.date && (!dealt || dealt.has(cardId)),
  );
  const resumed = withEarlierSteps(caughtUp(start, madeAt, visits), roundName(viewerId, start, round));
  let state = withOpenAnswer({ ...resumed, undoable }, viewerId, now);
  let notify: (() => void) | undefined;

  function dispatch(action: SessionStep): void {
    const before = state;
    state = step(before, action);
    save(userOfPage(viewerId), before, state);
    if (action.kind !== 'reveal' && !state.planned)
      storeRound(state.shown ? { name: roundName(userOfPage(viewerId), state, round), done: state.done } : null);
    const changed = state.cards.find((card, at) => card !== before.cards[at]);
    if (changed) visits.cards.set(changed.id, changed);
    visits.last = { madeAt, state };
    notify?.();
  }

  /** Drops the steps that another tab has undone. */
  function followOtherTab({ key }: StorageEvent): void {
    if (key !== undoKey(viewerId)) return;
    const stored = storedSteps(viewerId);
    state = { ...state, undoable: state.undoable.filter((done) => hasStep(stored, done)) };
    notify?.();
  }

  function subscribe(listener: () => void): () => void {
    notify = listener;
    return listen(window, 'storage', followOtherTab);
  }

  return { state: () => state, dispatch, subscribe };
}
