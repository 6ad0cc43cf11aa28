'use server';
// Adds an account to the current guest, so nothing is lost.
import { redirect } from 'next/navigation';
import { isSignUpOpen, signUp } from '#lib/node/server/account/account.ts';
import { emailSchema, passwordSchema } from '#lib/node/server/account/credentials.ts';
import { formAction, messages } from '#lib/node/server/account/form.ts';
import { isGuessable } from '#lib/node/server/account/guessable.ts';
import { rememberBrowser } from '#lib/node/server/account/known-browser.ts';
import { maySignUp } from '#lib/node/server/session/limits.ts';
import { startSession } from '#lib/node/server/session/session.ts';

export const createAccount = formAction(
  { email: emailSchema, password: passwordSchema },
  async ({ email, password }, who) => {
    if (!isSignUpOpen()) return { form: 'This site takes no new accounts.' };
    if (await isGuessable(password, email)) return { password: messages.guessable };
    if (!(await maySignUp(Date.now()))) return { form: messages.tooMany };
    const result = await signUp(who?.id ?? null, email, password);
    if (result.kind === 'email-taken') return { email: `${messages.emailTaken} Sign in instead.` };
    if (result.kind !== 'saved')
      return { form: 'You are already signed in. Sign out before you create another account.' };
    await startSession(result.userId, result.version);
    await rememberBrowser(result.userId);
    redirect('/account?new=1');
  },
);
