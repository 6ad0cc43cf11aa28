'use server';
// Asks for a link by mail, and takes the new password of a user who has one.
import { redirect } from 'next/navigation';
import * as z from 'zod';
import { changePassword } from '#lib/node/server/account/changes.ts';
import { emailSchema, passwordSchema } from '#lib/node/server/account/credentials.ts';
import { formAction, messages } from '#lib/node/server/account/form.ts';
import { isGuessable } from '#lib/node/server/account/guessable.ts';
import { rememberBrowser } from '#lib/node/server/account/known-browser.ts';
import { accountOfToken, mailResetLink, sendsMail } from '#lib/node/server/account/reset.ts';
import { mayAskForMail } from '#lib/node/server/session/limits.ts';

export const askForLink = formAction({ email: emailSchema }, async ({ email }) => {
  if (!sendsMail()) return { form: 'This site sends no mail. Ask its operator for a link.' };
  if (!(await mayAskForMail(Date.now()))) return { form: messages.tooMany };
  // Not awaited, or the time of the answer would show who has an account.
  void mailResetLink(email, Date.now());
  redirect('/reset-password?sent=1');
});

const ended = { form: 'This link no longer works. Ask for a new one.' };

export const resetPassword = formAction(
  { token: z.string().max(100), password: passwordSchema },
  async ({ token, password }) => {
    const account = await accountOfToken(token, Date.now());
    if (!account) return ended;
    if (await isGuessable(password, account.email)) return { password: messages.guessable };
    if ((await changePassword(account, password)).kind !== 'saved') return ended;
    await rememberBrowser(account.userId);
    redirect('/sign-in?changed=password');
  },
);
