'use client';
// Connects the screens of one attempt to its store.
import { useEffect, useState, useSyncExternalStore } from 'react';
import { refreshMe } from '#lib/browser/me.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import type { MoveResult, SentMove } from '#lib/practice/interview/moves.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { createStore, type Snapshot, type Store } from './store.ts';
import { subjectOf } from './subject.ts';

type Address = { readonly questionId: string; readonly attemptId: string };

export type SavedInterview = Address & {
  readonly rubric: Rubric;
  readonly interview: Interview;
  readonly save: (sent: Address & SentMove) => Promise<MoveResult>;
};

export type LiveInterview = Address & Snapshot & Pick<Store, 'press' | 'say'> & { readonly rubric: Rubric };

/** A store outlives its page: it goes on sending, and the back button brings the page back with its old data. */
const stores = new Map<string, Store>();

function storeOf({ questionId, attemptId, rubric, interview, save }: SavedInterview): Store {
  const kept = stores.get(attemptId);
  if (kept && kept.read().interview.version >= interview.version) return kept;
  return createStore(subjectOf(questionId, rubric), interview, (sent) => save({ ...sent, questionId, attemptId }));
}

export function useInterview(saved: SavedInterview): LiveInterview {
  const { questionId, attemptId, rubric } = saved;
  const [store] = useState(() => storeOf(saved));
  const snapshot = useSyncExternalStore(store.subscribe, store.read, store.read);
  const hasCards = snapshot.interview.cards !== null;
  const isOffline = snapshot.trouble === 'offline';

  useEffect(() => {
    stores.set(attemptId, store);
  }, [attemptId, store]);

  // The site's header counts the cards that are due.
  useEffect(() => {
    if (hasCards) refreshMe();
  }, [hasCards]);

  useEffect(() => {
    if (!isOffline) return;
    const warn = (event: Event) => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [isOffline]);

  return { questionId, attemptId, rubric, ...snapshot, press: store.press, say: store.say };
}
