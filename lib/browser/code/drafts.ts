'use client';
// The learner's code for each exercise and for the free page. Every change is stored in the browser at once, and sent
// through the outbox when typing pauses. Of several drafts, the newest counts.
import { useEffect, useState } from 'react';
import { maxSourceLength } from '#lib/code/question.ts';
import type { CodeDraft } from '#lib/practice/code/result.ts';
import { refreshMe } from '../me.ts';
import { outbox } from '../outbox/outbox.ts';
import { browserUser, visitor } from '../storage/browser-user.ts';
import { keepsCodeWork, readCodeWork, writeCodeWork } from '../storage/code-work.ts';
import { newId } from '../storage/id.ts';
import { serverTime } from '../storage/server-time.ts';

const pauseMs = 1_000;
/** On a network that hangs, the browser's own draft is shown after this time. */
const patienceMs = 2_000;

const nameOf = (exercise: string): string => `draft.${exercise}`;

function isDraft(value: unknown): value is CodeDraft {
  const { source, at } = Object(value);
  const isSource = source === null || (typeof source === 'string' && source.length <= maxSourceLength);
  return isSource && typeof at === 'number';
}

/** The outbox also lists what this page pushed for a user who has left since. */
function unsent(exercise: string) {
  const owners = [visitor.id, browserUser().id];
  const own = outbox.waiting().filter(({ owner }) => owners.includes(owner));
  return own.flatMap((one) => (one.kind === 'code-draft' && one.input.exercise === exercise ? one : []));
}

// A visitor's first draft makes them a guest, and the page has to learn that.
outbox.subscribe((done) => {
  if (browserUser().id === visitor.id && done.some(({ kind }) => kind === 'code-draft')) refreshMe();
});

let writes = 0;

/** Null goes back to the given code. False if the code is too long to save: then the draft before it stays. */
export function writeCodeDraft(exercise: string, source: string | null): boolean {
  const at = serverTime();
  if (!isDraft({ source, at })) return false;
  writes += 1;
  writeCodeWork(nameOf(exercise), { source, at });
  for (const { id } of unsent(exercise)) outbox.withdraw(id);
  outbox.push({ kind: 'code-draft', input: { exercise, source }, id: newId(), at }, { delayMs: pauseMs });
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
  const local = !answer || keepsCodeWork(answer.viewerId) ? [readCodeWork(nameOf(exercise)), ...waiting] : [];
  const drafts = [answer?.draft, ...local].filter(isDraft);
  const newest = drafts.toSorted((one, two) => one.at - two.at).at(-1);
  // Another device may have written it, and the next visit may have no network.
  if (newest && answer?.viewerId === browserUser().id) writeCodeWork(nameOf(exercise), newest);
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
