'use client';
// `useActionState` for a server action. If the post fails, the form stays and shows `failed`.
import { unstable_rethrow } from 'next/navigation';
import { useActionState } from 'react';
import { unlessRefused } from '#lib/browser/outbox/watch-posts.ts';
import { useHydrated } from './use-hydrated.ts';

type Action<State> = (before: Awaited<State>, form: FormData) => Promise<State>;

export const notSaved = (): string => unlessRefused('Not saved: the server did not answer. Try again.');

export function useFormAction<State>(
  action: Action<State>,
  initial: Awaited<State>,
  failed: (form: FormData) => State,
): ReturnType<typeof useActionState<State, FormData>> {
  const guarded: Action<State> = (before, form) =>
    action(before, form).catch((error) => {
      // A redirect is thrown too.
      unstable_rethrow(error);
      return failed(form);
    });
  // Only the server action itself makes a form that works without script.
  return useActionState(useHydrated() ? guarded : action, initial);
}
