// What counts as an e-mail address and as a new password.
import 'server-only';
import * as z from 'zod';

export const emailSchema = z
  .string('That is not an e-mail address.')
  .trim()
  .toLowerCase()
  .max(254, 'That e-mail address is too long.')
  .pipe(z.email('That is not an e-mail address.'));

const maxPassword = 200;

/** A password that was chosen earlier, perhaps under other rules. */
export const givenPasswordSchema = z
  .string('Enter your password.')
  .min(1, 'Enter your password.')
  .max(maxPassword, 'Wrong password.');

export const passwordSchema = z
  .string('Use at least 10 characters.')
  .min(10, 'Use at least 10 characters.')
  .max(maxPassword, `Use at most ${maxPassword} characters.`);
