// Accounts for tests, and their forms.
import { randomUUID, scryptSync } from 'node:crypto';
import type { Site } from '../fresh-site.fixture.ts';
import { jar } from '../request/next-headers.fixture.ts';
import { withRequest } from '../request/this-request.ts';
import { startSession } from '../session/session.ts';
import type { FormAction, FormErrors } from './form.ts';

export const password = 'correct horse battery';
export const newPassword = 'purple monkey dishwasher';

/** A stored hash names its parameters, so this one can be quick to check. */
const passwordHash = `scrypt$16$1$1$AAAA$${scryptSync(password, Buffer.alloc(3), 32, { N: 16, r: 1, p: 1 }).toString('base64url')}`;

export type Account = { readonly id: string; readonly email: string };

/** Signs this browser in as well. */
export async function newAccount(site: Site, id: string = randomUUID()): Promise<Account> {
  const email = `${id}@example.org`;
  await site.db.user.upsert({ where: { id }, create: { id, email, passwordHash }, update: { email, passwordHash } });
  jar.clear();
  await startSession(id);
  return { id, email };
}

export function formOf(fields: Readonly<Record<string, string>>): FormData {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.set(name, value);
  return form;
}

/** The form's errors, or the address that it leads to. */
export function submit(action: FormAction, fields: Readonly<Record<string, string>>): Promise<FormErrors | string> {
  return action({ email: '', errors: {} }, formOf(fields)).then(
    ({ errors }) => errors,
    (error) => error.digest?.split(';')[2] ?? Promise.reject(error),
  );
}

/** Does the work with other cookies, and returns to the present ones. */
export async function inBrowser<Result>(
  cookies: ReadonlyMap<string, string>,
  work: () => Promise<Result>,
): Promise<Result> {
  const use = (these: ReadonlyMap<string, string>): void => {
    jar.clear();
    for (const [name, value] of these) jar.set(name, value);
  };
  const present = new Map(jar);
  use(cookies);
  return work().finally(() => use(present));
}

export const from = <Result>(address: string, work: () => Result): Result => withRequest({ address }, work);
