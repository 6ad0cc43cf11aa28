'use client';
// Signs in through next-auth, then loads the page again, since its content may belong to another user.
import { type FormEvent, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '#components/ui/button.tsx';
import { type SignInWay, signIn } from '#lib/browser/account/sign-in.ts';
import { noAnswer } from '#lib/browser/outbox/watch-posts.ts';
import { leaveFor } from '#lib/browser/storage/tab-reset.ts';
import { Field } from './field.tsx';
import { choiceIn, GuestQuestion, unanswered, useAsksAboutGuest } from './guest-question.tsx';

const messages: Record<string, string> = {
  CredentialsSignin: 'Wrong e-mail or password. Check both and try again.',
  Throttled: 'Too many wrong passwords. Wait 15 minutes, then try again.',
  TryLater: 'The site cannot sign you in just now. Try again in a minute.',
  Cookies: 'Signing in needs cookies. Allow them for this site and try again.',
  SignUpClosed: 'This site takes no new accounts.',
  TooManySignUps: 'Too many new accounts from your network. Wait an hour.',
  OAuthCallback: 'The sign-in provider did not confirm who you are. Try again.',
  OAuthSignin: 'The sign-in provider could not be reached. Try again.',
  AccessDenied: 'The sign-in provider denied access. You can sign in with e-mail and password instead.',
};

const messageFor = (code: string) =>
  (Object.hasOwn(messages, code) && messages[code]) || 'Signing in failed. Try again.';

export function SignInForm({
  providers,
  error: firstError,
  hasGuest,
}: {
  providers: readonly { readonly id: string; readonly name: string }[];
  error: string | null;
  hasGuest: boolean;
}) {
  const [error, setError] = useState(firstError && messageFor(firstError));
  const [busy, setBusy] = useState(false);
  const [asks, setAsks] = useAsksAboutGuest(hasGuest);
  const form = useRef<HTMLFormElement>(null);

  const typedIn = (name: string): string => String(new FormData(form.current!).get(name));

  function askForChoice(): void {
    flushSync(() => setAsks(true));
    setError(unanswered);
    form.current?.querySelector<HTMLElement>('[name=guest]')?.focus();
  }

  /** Resolves to whether the browser leaves this page. */
  async function press(way: SignInWay): Promise<boolean> {
    setError(null);
    const result = await signIn(way, choiceIn(new FormData(form.current!))).catch(() => null);
    if (!result) setError(noAnswer());
    else if (result.kind === 'needs-choice') askForChoice();
    else if (result.kind === 'refused') setError(messageFor(result.error));
    // Back from a provider's page leads to this form.
    else if ('provider' in way) window.location.assign(result.url);
    else leaveFor(result.url);
    return result?.kind === 'accepted';
  }

  async function submit(event: FormEvent): Promise<void> {
    event.preventDefault();
    setBusy(true);
    setBusy(await press({ email: typedIn('email'), password: typedIn('password') }));
  }

  return (
    <>
      <form ref={form} onSubmit={submit} className="space-y-4" method="post">
        <Field label="E-mail" name="email" type="email" autoComplete="username" required />
        <Field label="Password" name="password" type="password" autoComplete="current-password" required />
        {asks && <GuestQuestion />}
        <Button type="submit" variant="primary" disabled={busy} className="mt-2 mb-2 min-h-13 w-full">
          {busy ? 'Signing in' : 'Sign in'}
        </Button>
        <p role="alert" className="min-h-6 font-[560] text-wrong">
          {error}
        </p>
      </form>
      {providers.length > 0 && (
        <p className="mt-2 mb-4 grid gap-3" data-early-press="">
          {providers.map(({ id, name }) => (
            <Button key={id} onClick={() => press({ provider: id })}>
              Sign in with {name}
            </Button>
          ))}
        </p>
      )}
    </>
  );
}
