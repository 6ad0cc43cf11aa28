'use client';
// `useActionState` for a server action. If the post fails, the form stays and shows `failed`.
import { unstable_rethrow } from 'next/navigation';
import { useActionState, useSyncExternalStore } from 'react';

type Action<State> = (before: Awaited<State>, form: FormData) => Promise<State>;

export const notSaved = 'Not saved: the server did not answer. Try again.';

const subscribeToNothing = () => () => {};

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
  const isHydrated = useSyncExternalStore(
    subscribeToNothing,
    () => true,
    () => false,
  );
  return useActionState(isHydrated ? guarded : action, initial);
}
