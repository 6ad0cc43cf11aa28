'use client';
// Creates an account. If this browser has a guest's progress, the learner first says whose it is.
import type { ReactNode } from 'react';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { prepareForAccount } from '#lib/browser/account/sign-in.ts';
import { AccountForm, type Submit } from './account-form.tsx';
import { emailField, newPasswordField } from './form-fields.ts';
import { choiceIn, GuestQuestion, unanswered, useAsksAboutGuest } from './guest-question.tsx';

type Props = { readonly create: Submit; readonly hasGuest: boolean };

export function SignUpForm({ create, hasGuest }: Props): ReactNode {
  const [asks, setAsks] = useAsksAboutGuest(hasGuest);
  const submit: Submit = async (before, form) => {
    if (await prepareForAccount(choiceIn(form))) return create(before, form);
    setAsks(true);
    return { email: String(form.get('email')), errors: { guest: unanswered } };
  };
  return (
    <AccountForm
      // Only the server action itself makes a form that works without script.
      action={useHydrated() ? submit : create}
      fields={[emailField, { ...newPasswordField, label: 'Password' }]}
      button="Create the account"
      question={asks && <GuestQuestion />}
    />
  );
}
