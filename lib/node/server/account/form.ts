// The wrapper of the forms about an account. They are plain form posts, so they work before any script runs, and they
// never make a guest.
import 'server-only';
import * as z from 'zod';
import { noteBegun } from '../request/this-request.ts';
import { type Viewer, viewer } from '../session/viewer.ts';

/** A message for each field that is wrong, or for the `form` as a whole. */
export type FormErrors = Readonly<Record<string, string | undefined>>;
/** `email` is what was typed, to show it again. */
export type FormState = { readonly email: string; readonly errors: FormErrors };
export type FormAction = (before: FormState, form: FormData) => Promise<FormState>;

export const messages = {
  emailTaken: 'There is already an account with this e-mail.',
  guessable: 'That password is too easy to guess. Try three or four unrelated words.',
  signedOut: 'You are signed out. Sign in again.',
  tooMany: 'Too many tries from your network. Wait an hour.',
} as const;

/** `work` redirects when it succeeds, or returns what is wrong. */
export function formAction<Shape extends z.ZodRawShape>(
  shape: Shape,
  work: (input: z.output<z.ZodObject<Shape>>, who: Viewer | null) => Promise<FormErrors>,
): FormAction {
  return async (_, form) => {
    noteBegun();
    // An action is a public address, so the input may not be a form.
    const read = (name: string): unknown => (form instanceof FormData ? form.get(name) : null);
    const typed = read('email');
    const email = typeof typed === 'string' ? typed.slice(0, 300) : '';
    const parsed = z.object(shape).safeParse(Object.fromEntries(Object.keys(shape).map((name) => [name, read(name)])));
    if (parsed.success) return { email, errors: await work(parsed.data, await viewer()) };
    const firstLast = parsed.error.issues.toReversed();
    return { email, errors: Object.fromEntries(firstLast.map(({ path, message }) => [path[0], message])) };
  };
}
