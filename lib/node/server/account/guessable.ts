// Estimates how hard a new password is to guess.
import 'server-only';
import type { ZxcvbnFactory } from '@zxcvbn-ts/core';
import { largeLibraries } from '#lib/node/large-libraries.ts';

let estimator: Promise<ZxcvbnFactory> | undefined;

/** Its list of common passwords is large, so it is loaded when it is first needed. */
async function loadEstimator(): Promise<ZxcvbnFactory> {
  const [core, common] = await Promise.all([largeLibraries().zxcvbn(), largeLibraries().commonPasswords()]);
  // The time for an estimate grows quickly with these two.
  const bounds = { maxLength: 40, l33tMaxSubstitutions: 10 };
  return new core.ZxcvbnFactory({ dictionary: common.dictionary, graphs: common.adjacencyGraphs, ...bounds });
}

/** Whether about a million guesses would find it, as with `password12` or ten blanks. */
export async function isGuessable(password: string, email: string): Promise<boolean> {
  estimator ??= loadEstimator();
  return (await estimator).check(password, [email, email.split('@')[0] ?? '', 'fencepost']).score < 2;
}
