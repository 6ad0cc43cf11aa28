'use client';
// What a saved plan cuts, in the form that accepts the offered minutes.
import { useRouter } from 'next/navigation';
import { type ReactNode, useEffect, useRef } from 'react';
import { notSaved, useFormAction } from '#components/ui/use-form-action.ts';
import { refreshMe } from '#lib/browser/me.ts';
import { LeftOut, type LeftOutProps } from './left-out.tsx';

export type OfferReply = { readonly kind: 'saved' | 'not-saved'; readonly message: string };
export type AcceptOffer = (before: OfferReply | null, form: FormData) => Promise<OfferReply>;

export function OfferForm({ accept, ...cuts }: LeftOutProps & { readonly accept: AcceptOffer }): ReactNode {
  const [answer, post] = useFormAction<OfferReply | null>(accept, null, () => ({
    kind: 'not-saved',
    message: notSaved(),
  }));
  const router = useRouter();
  const line = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (!answer) return;
    // The button that had the focus is about to go.
    line.current?.focus();
    if (answer.kind !== 'saved') return;
    router.refresh();
    refreshMe();
  }, [answer, router]);
  return (
    <form action={post} className="max-w-none!">
      <LeftOut {...cuts} />
      {answer && (
        <p ref={line} tabIndex={-1} className="mt-6 text-[0.9375rem] outline-none">
          {answer.message}
        </p>
      )}
    </form>
  );
}
