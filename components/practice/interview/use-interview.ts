'use client';
// Connects the screens of one attempt to its store.
import { useEffect, useState, useSyncExternalStore } from 'react';
import { type InterviewAddress, type InterviewStore, openInterview, type Snapshot } from '#lib/browser/interview.ts';
import { refreshMe } from '#lib/browser/me.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import { type Interview, stampsOf } from '#lib/practice/interview/interview.ts';
import type { OfferedModel } from '#lib/practice/model/service.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import type { ReadyOutlook } from '#lib/practice/verdict/ready.ts';

export type SavedInterview = InterviewAddress & {
  readonly rubric: Rubric;
  readonly interview: Interview;
  readonly model: OfferedModel | null;
  /** It was finished long ago, so it is read only if the learner changes it. */
  readonly isOld: boolean;
  readonly outlook: ReadyOutlook;
};

export type LiveInterview = SavedInterview & Snapshot & Pick<InterviewStore, 'press' | 'say' | 'receive'>;

/** A store outlives its page, since the back button brings the page back with its old data. */
const stores = new Map<string, InterviewStore>();

function storeOf({ questionId, attemptId, rubric, interview }: SavedInterview): InterviewStore {
  const store = stores.get(attemptId) ?? openInterview(rubric, interview, { questionId, attemptId });
  stores.set(attemptId, store);
  return store;
}

const onServer = {
  subscribe: () => () => {},
  press() {},
  receive() {},
  catchUp: async () => true,
  say: async () => null,
};

export function useInterview(saved: SavedInterview): LiveInterview {
  const { interview } = saved;
  const [rendered] = useState<Snapshot>({ interview, isSaved: true, isUnread: false });
  const [store] = useState(() =>
    typeof window === 'undefined' ? { ...onServer, read: () => rendered } : storeOf(saved),
  );
  const snapshot = useSyncExternalStore(store.subscribe, store.read, () => rendered);
  useEffect(() => store.receive(interview), [store, interview]);
  // At once too, since the outbox may have saved a move since this page was rendered.
  useEffect(() => onChange(store.catchUp, { isImmediate: true }), [store]);
  const cardCount = snapshot.interview.cards?.length;
  // The site's header counts the cards that are due.
  useEffect(() => {
    if (cardCount !== undefined) refreshMe();
  }, [cardCount]);
  const { press, say, receive } = store;
  const isOld = saved.isOld && stampsOf(snapshot.interview).length === stampsOf(interview).length;
  return { ...saved, isOld, ...snapshot, press, say, receive };
}
