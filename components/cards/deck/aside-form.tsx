'use client';
// One form around the list of cards. Its buttons set aside, restore, pause and resume. Without script the browser posts
// the form and loads the page with a message; with script the list and the message change in place.
import { useRouter } from 'next/navigation';
import {
  type FormEvent,
  type MouseEvent,
  type ReactNode,
  useActionState,
  useEffect,
  useRef,
  useState,
  useTransition,
} from 'react';
import { notSaved } from '#components/ui/use-form-action.ts';
import { refreshMe } from '#lib/browser/me.ts';

export type AsideResult = { readonly kind: string; readonly message: string };
type PostAside = (before: AsideResult | null, form: FormData) => Promise<AsideResult>;

/** The first click may have turned the button into its opposite. */
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail > 1 && (event.target as Element).matches('[type=submit]')) event.preventDefault();
}

export function AsideForm({ viewerId, post, children }: { viewerId: string; post: PostAside; children: ReactNode }) {
  const [posted, action] = useActionState(post, null);
  const [result, setResult] = useState<AsideResult | null>(null);
  const [isSaving, startSaving] = useTransition();
  const pressed = useRef<HTMLElement | null>(null);
  const status = useRef<HTMLParagraphElement>(null);
  const router = useRouter();

  function send(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const { submitter } = event.nativeEvent as SubmitEvent;
    pressed.current = submitter;
    const form = new FormData(event.currentTarget, submitter);
    startSaving(async () => {
      const answer = await post(null, form).catch(() => null);
      setResult(answer ?? { kind: 'failed', message: notSaved() });
      // Offline, a refresh would replace this page with an error page.
      if (!answer) return;
      refreshMe();
      router.refresh();
    });
  }

  // Under a filter the card's row may disappear, and the focus with it. Then the focus goes to the message.
  useEffect(() => {
    if (!pressed.current || document.contains(pressed.current)) return;
    pressed.current = null;
    status.current?.focus();
  });

  // The message lies over the foot of the window, where the pressed button may be.
  useEffect(() => {
    status.current?.parentElement?.style.setProperty('--message-height', `${status.current.offsetHeight}px`);
    if (result && document.activeElement === pressed.current) pressed.current?.scrollIntoView({ block: 'nearest' });
  }, [result]);

  const shown = isSaving ? 'Saving…' : (result ?? posted)?.message;
  return (
    <form
      action={action}
      onSubmit={send}
      onClickCapture={ignoreSecondClick}
      aria-label="Cards"
      aria-busy={isSaving}
      className={shown ? '[&_:is(a,button)]:scroll-mb-[calc(var(--message-height,6rem)+1rem)]' : undefined}
    >
      <input type="hidden" name="viewer" value={viewerId} />
      {children}
      <p
        ref={status}
        role="status"
        tabIndex={-1}
        className={
          shown
            ? 'sticky bottom-(--tabs-height) -mx-[1.125rem] border-t border-ink bg-paper px-[1.125rem] py-3 text-[0.9375rem]'
            : ''
        }
      >
        {shown}
      </p>
    </form>
  );
}
