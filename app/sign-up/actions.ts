'use server';
// Adds an account to the current guest, or makes a new user if the learner says that the guest is somebody else.
import { redirect } from 'next/navigation';
import { isSignUpOpen, signUp } from '#lib/node/server/account/account.ts';
import { emailSchema, passwordSchema } from '#lib/node/server/account/credentials.ts';
import { formAction, messages } from '#lib/node/server/account/form.ts';
import { isGuessable } from '#lib/node/server/account/guessable.ts';
import { guestChoiceSchema } from '#lib/node/server/account/guest-choice.ts';
import { holdProof } from '#lib/node/server/account/guest-proof.ts';
import { rememberBrowser } from '#lib/node/server/account/known-browser.ts';
import { maySignUp } from '#lib/node/server/session/limits.ts';
import { decliningDeviceId, startSession } from '#lib/node/server/session/session.ts';

export const createAccount = formAction(
  { email: emailSchema, password: passwordSchema, guest: guestChoiceSchema },
  async ({ email, password, guest }, who) => {
    if (!isSignUpOpen()) return { form: 'This site takes no new accounts.' };
    if (await isGuessable(password, email)) return { password: messages.guessable };
    if (!(await maySignUp(Date.now()))) return { form: messages.tooMany };
    const declines = guest === 'leave';
    const result = await signUp(!who || (declines && who.guest) ? null : who.id, email, password);
    if (result.kind === 'email-taken') return { email: `${messages.emailTaken} Sign in instead.` };
    if (result.kind !== 'saved')
      return { form: 'You are already signed in. Sign out before you create another account.' };
    const device = declines ? decliningDeviceId() : undefined;
    if (device && who) await holdProof(who.id, device);
    await startSession(result.userId, result.version, device);
    await rememberBrowser(result.userId);
    redirect('/account?new=1');
  },
);
