'use client';
// The learner's code for each exercise and for the free page. Of several drafts, the newest counts.
import { useEffect, useState } from 'react';
import { maxSourceLength } from '#lib/code/question.ts';
import type { CodeDraft } from '#lib/practice/code/result.ts';
import type { Work } from '#lib/sync/operation.ts';
import { draftsKey } from '../drafts/local.ts';
import { refreshMe } from '../me.ts';
import { outbox, typingPauseMs } from '../outbox/outbox.ts';
import { browserUser, keepsWork, visitor } from '../storage/browser-user.ts';
import { newId } from '../storage/id.ts';
import { readLocal, writeLocal } from '../storage/local-store.ts';
import { serverTime } from '../storage/server-time.ts';

/** On a network that hangs, the browser's own draft is shown after this time. */
const patienceMs = 2_000;

function isDraft(value: unknown): value is CodeDraft {
  const { source, at } = Object(value);
  const isSource = source === null || (typeof source === 'string' && source.length <= maxSourceLength);
  return isSource && typeof at === 'number';
}

/** The outbox also lists what this page pushed for a user who has left since. */
const unsent = (exercise: string) =>
  outbox
    .waiting()
    .filter((one) => one.kind === 'code-draft')
    .filter(({ owner, input }) => input.exercise === exercise && [visitor.id, browserUser().id].includes(owner));

const keyOf = (exercise: string): string => `${draftsKey}code.draft.${exercise}`;
const sendDraft = (work: Work & { at: number }): void =>
  outbox.push({ ...work, id: newId() }, { delayMs: typingPauseMs });

outbox.subscribe((done) => {
  if (done.some(({ kind }) => kind === 'code-draft') && browserUser().id === visitor.id) refreshMe();
});

let writes = 0;

/** Null goes back to the given code. False if the code is too long to save: then the draft before it stays. */
export function writeCodeDraft(exercise: string, source: string | null): boolean {
  const at = serverTime();
  if (!isDraft({ source, at })) return false;
  writes += 1;
  writeLocal(keyOf(exercise), { source, at });
  for (const { id } of unsent(exercise)) outbox.withdraw(id);
  sendDraft({ kind: 'code-draft', input: { exercise, source }, at });
  return true;
}

type Answer = { readonly viewerId: string; readonly draft: unknown };

const fetchDraft = (exercise: string): Promise<Answer | null> =>
  fetch(`/api/code-draft?exercise=${encodeURIComponent(exercise)}`)
    .then((response) => (response.ok ? response.json() : null))
    .catch(() => null);

/** `answer` is null if the server was not reached. It may name another user than the browser knows yet. */
export function newestDraft(exercise: string, answer: Answer | null): string | null {
  const waiting = unsent(exercise).map(({ input, at }) => ({ source: input.source, at }));
  const isOwnWork = !answer || keepsWork(answer.viewerId);
  const local = isOwnWork ? [readLocal(keyOf(exercise)), ...waiting] : [];
  const drafts = [answer?.draft, ...local].filter(isDraft);
  const newest = drafts.toSorted((one, two) => one.at - two.at).at(-1);
  if (newest && answer && isOwnWork) {
    // Another device may have written it, and the next visit may have no network.
    if (answer.viewerId === browserUser().id) writeLocal(keyOf(exercise), newest);
    // The server can lack a draft that has left the outbox: after a restore, or if its guest is lost.
    const isLacking = newest.source !== (isDraft(answer.draft) ? answer.draft.source : null) && waiting.length === 0;
    if (isLacking) sendDraft({ kind: 'code-draft', input: { exercise, source: newest.source }, at: newest.at });
  }
  return newest?.source ?? null;
}

/**
 * The code to start from: undefined while it loads, and null without a draft. It does not follow the typing. It changes
 * once more if a slow server has a newer draft and the learner has typed nothing yet.
 */
export function useCodeDraft(exercise: string): string | null | undefined {
  const [loaded, setLoaded] = useState<{ exercise: string; source: string | null }>();
  useEffect(() => {
    let isOpen = true;
    let writesWhenShown: number | undefined;
    function show(answer: Answer | null): void {
      clearTimeout(timer);
      writesWhenShown ??= writes;
      if (isOpen && writes === writesWhenShown) setLoaded({ exercise, source: newestDraft(exercise, answer) });
    }
    const timer = setTimeout(show, patienceMs, null);
    void fetchDraft(exercise).then(show);
    return () => {
      isOpen = false;
    };
  }, [exercise]);
  return loaded?.exercise === exercise ? loaded.source : undefined;
}
