// What counts as an e-mail address and as a new password.
import 'server-only';
import type { ZxcvbnFactory } from '@zxcvbn-ts/core';
import { z } from 'zod';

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

let estimator: Promise<ZxcvbnFactory> | undefined;

/** Its list of common passwords is large, so it is loaded when it is first needed. */
async function loadEstimator(): Promise<ZxcvbnFactory> {
  const [core, common] = await Promise.all([import('@zxcvbn-ts/core'), import('@zxcvbn-ts/language-common')]);
  // The time for an estimate grows quickly with these two.
  const bounds = { maxLength: 40, l33tMaxSubstitutions: 10 };
  return new core.ZxcvbnFactory({ dictionary: common.dictionary, graphs: common.adjacencyGraphs, ...bounds });
}

/** Whether about a million guesses would find it, as with `password12` or ten blanks. */
export async function isGuessable(password: string, email: string): Promise<boolean> {
  estimator ??= loadEstimator();
  return (await estimator).check(password, [email, email.split('@')[0] ?? '', 'fencepost']).score < 2;
}
