// The learner's Yes and No on a template's answer from memory. They never make a question ready, so only this browser
// keeps them, for each question's latest answer.
import { useEffect, useMemo, useState } from 'react';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { readLocal, writeLocal } from '#lib/browser/storage/local-store.ts';

type Replies = Readonly<Record<string, string | false>>;

/** The replies by point, in this try and `before` it, and the words of this try and of the `earlier` one. */
export type RecalledTries = {
  readonly now: Replies;
  readonly before: Replies;
  readonly text?: string | undefined;
  readonly earlier?: string | undefined;
};

export const noTries: RecalledTries = { now: {}, before: {} };
export const nextTry = ({ now, before, text: earlier }: RecalledTries, text: string): RecalledTries => ({
  now: {},
  before: { ...before, ...now },
  text,
  earlier,
});

type Opened = { readonly id?: string | undefined; readonly recalled?: string | undefined };

/** `judgedId` is that of the saved attempt whose verdict is in view. */
export function useTries(
  questionId: string,
  { id, recalled }: Opened,
  judgedId: string | undefined,
): readonly [RecalledTries, (tries: RecalledTries) => void] {
  const key = `fencepost-recalled-${questionId}`;
  const [changed, setTries] = useState<RecalledTries>();
  const isHydrated = useHydrated();
  // Read while rendering, so that no frame shows a question that has its reply.
  const kept = useMemo(() => {
    const stored: Partial<RecalledTries & Opened> = (isHydrated && readLocal(key)) || {};
    return id && stored.id === id ? { ...noTries, ...stored } : undefined;
  }, [isHydrated, key, id]);
  useEffect(() => {
    if (judgedId && changed) writeLocal(key, { ...changed, id: judgedId });
  }, [key, judgedId, changed]);
  return [changed ?? kept ?? { ...noTries, text: recalled }, setTries];
}
