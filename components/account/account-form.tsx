'use client';
// A form about an account: a few fields, one button, and the server's messages beside their fields.
import Link from 'next/link';
import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react';
import { Button } from '#components/ui/button.tsx';
import { notSaved, useFormAction } from '#components/ui/use-form-action.ts';
import { Field } from './field.tsx';

type State = { readonly email: string; readonly errors: Readonly<Record<string, string | undefined>> };
export type Submit = (before: State, form: FormData) => Promise<State>;
export type FormField = ComponentProps<typeof Field> & { readonly name: string };

type Props = {
  readonly action: Submit;
  readonly fields: readonly FormField[];
  readonly button: string;
  /** Hidden inputs. */
  readonly children?: ReactNode;
  /** The question about a guest, which follows the fields. */
  readonly question?: ReactNode;
};

const linked = /(Sign in instead|Sign in again)/;

/** Turns the advice to sign in into a link. */
function withSignInLink(error: string | undefined): ReactNode {
  const [before, advice, after] = error?.split(linked) ?? [];
  if (!advice) return error;
  return (
    <>
      {before}
      <Link href="/sign-in">{advice}</Link>
      {after}
    </>
  );
}

export function AccountForm({ action, fields, button, children, question }: Props): ReactNode {
  const [{ email, errors }, submit, busy] = useFormAction(action, { email: '', errors: {} }, (sent) => ({
    email: String(sent.get('email') ?? ''),
    errors: { form: notSaved() },
  }));
  const form = useRef<HTMLFormElement>(null);
  // A screen reader reads a field's message when the field gets the focus.
  useEffect(() => {
    const wrong = errors.guest ? '[name=guest]' : '[aria-invalid]';
    if (Object.keys(errors).length > 0) form.current?.querySelector<HTMLElement>(wrong)?.focus();
  }, [errors]);
  return (
    <form
      ref={form}
      action={submit}
      onSubmit={(event) => busy && event.preventDefault()}
      // React resets a form after its action, also after one that has only asked the question.
      onReset={(event) => question && event.preventDefault()}
      className="space-y-4"
    >
      {children}
      {fields.map((field) => (
        <Field
          key={field.name}
          required
          {...field}
          defaultValue={field.name === 'email' ? email : undefined}
          error={withSignInLink(errors[field.name])}
        />
      ))}
      {question}
      <Button type="submit" variant="primary" aria-disabled={busy} className="mt-2 min-h-13 w-full">
        {button}
      </Button>
      <p role="alert" className="font-[560] text-wrong">
        {withSignInLink(errors.form ?? errors.guest)}
      </p>
    </form>
  );
}
