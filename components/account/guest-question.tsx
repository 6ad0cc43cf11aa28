'use client';
// Asks whether the progress in this browser belongs to the person who signs in or up. Each form asks anew.
import { type ReactNode, useLayoutEffect, useState } from 'react';
import { hasGuestProgress } from '#lib/browser/hand-over.ts';
import { type GuestChoice, guestChoices } from '#lib/sync/me.ts';
import { RadioRow } from './radio-row.tsx';

const answers: Readonly<Record<GuestChoice, { readonly label: string; readonly detail: string }>> = {
  add: { label: 'Yes, add it to my account', detail: 'You cannot undo this.' },
  leave: { label: 'No, leave it here', detail: 'It shows again when you sign out.' },
};

export const unanswered = 'First say whether the progress in this browser is yours.';

export const choiceIn = (form: FormData): GuestChoice | null =>
  guestChoices.find((choice) => choice === form.get('guest')) ?? null;

/** Whether a form shows the question. `hasGuest` is what the server knows, which has not seen a visitor's drafts. */
export function useAsksAboutGuest(hasGuest: boolean): readonly [boolean, (asks: boolean) => void] {
  const [asks, setAsks] = useState(hasGuest);
  // Before a press from before hydration is replayed.
  useLayoutEffect(() => {
    if (hasGuestProgress()) setAsks(true);
  }, []);
  return [asks, setAsks];
}

export function GuestQuestion(): ReactNode {
  return (
    <fieldset>
      <legend className="font-[560]">Is the progress in this browser yours?</legend>
      {guestChoices.map((choice) => (
        <RadioRow key={choice} name="guest" value={choice} required autoComplete="off" {...answers[choice]} />
      ))}
    </fieldset>
  );
}
