'use client';
// Drafts for React.
import { useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { NamedDraft } from '#lib/sync/draft.ts';
import { type DraftField, type DraftOptions, type FieldState, openField } from './field.ts';
import { liveDrafts, watchDrafts } from './store.ts';

export type Draft<Value> = FieldState<Value> & Pick<DraftField<Value>, 'change' | 'fork' | 'drop'>;

/** The state of a form, which outlasts the page and reaches the learner's other devices. */
export function useDraft<Value extends object>(
  name: string,
  initial: Value,
  options: DraftOptions<Value>,
): Draft<Value> {
  const current = Object.assign(useRef({}).current, options);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `initial` counts once for each name
  const field = useMemo(() => openField(name, initial, current), [name]);
  useEffect(() => {
    if (!options.isBusy) field.catchUp();
  }, [field, options.isBusy]);
  useEffect(() => watchDrafts(name, field.catchUp), [name, field]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: it runs at each tick of the clock
  useEffect(field.keepClock, [options.watch?.seconds]);
  const { change, fork, drop } = field;
  return { ...useSyncExternalStore(field.subscribe, field.read, field.read), change, fork, drop };
}

/** The drafts whose names start with `prefix`, newest first. Empty until the page is hydrated. */
export function useDrafts(prefix: string): readonly NamedDraft[] {
  const [drafts, setDrafts] = useState<readonly NamedDraft[]>([]);
  useEffect(() => {
    const read = (): void => setDrafts(liveDrafts(prefix));
    read();
    return watchDrafts(prefix, read);
  }, [prefix]);
  return drafts;
}
