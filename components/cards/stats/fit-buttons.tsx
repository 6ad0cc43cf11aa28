'use client';
// Starts a fit or goes back to the standard parameters, and says how it went.
import { useRouter } from 'next/navigation';
import { type ReactNode, useRef, useState, useTransition } from 'react';
import { Button } from '#components/ui/button.tsx';
import { refreshMe } from '#lib/browser/me.ts';
import { noAnswer } from '#lib/browser/outbox/watch-posts.ts';
import type { FitResult } from '#lib/cards/stats/fit.ts';

type Wanted = 'personal' | 'standard';
type Kind = FitResult['kind'] | 'bad-input' | 'signed-out';
export type ChangeParameters = (input: { to: Wanted }) => Promise<{ readonly kind: Kind }>;

const messages: Record<Kind, string> = {
  applied: 'Applied. The cards you reviewed here are rescheduled.',
  standard: 'Your cards are back on the standard schedule.',
  'no-better': 'Nothing changed: the fit did not predict clearly better. Try again in a few weeks.',
  'too-few': 'Nothing changed: you need to review more cards first.',
  'too-few-spaced': 'Nothing changed: your history is too short. Review cards for a few more days.',
  unavailable: 'This server cannot fit a schedule: @open-spaced-repetition/binding has no binary here.',
  failed: 'Nothing changed: no better schedule was found. Try again after more rounds.',
  busy: 'A fit is still running. Try again in a minute.',
  'signed-out': 'You are signed out. Sign in and try again.',
  'bad-input': 'Reload the page and try again.',
};

export function FitButtons({ isPersonal, change }: { isPersonal: boolean; change: ChangeParameters }): ReactNode {
  const router = useRouter();
  const fitButton = useRef<HTMLButtonElement>(null);
  const [status, setStatus] = useState('');
  const [isPending, startTransition] = useTransition();

  async function send(to: Wanted): Promise<void> {
    const result = await change({ to }).catch(() => null);
    setStatus(result ? messages[result.kind] : noAnswer());
    if (result?.kind !== 'applied' && result?.kind !== 'standard') return;
    // The other button is about to disappear.
    if (to === 'standard') fitButton.current?.focus({ preventScroll: true });
    refreshMe();
    startTransition(router.refresh);
  }

  function press(to: Wanted): void {
    if (isPending) return;
    setStatus(to === 'personal' ? 'Fitting… You can leave this page.' : 'Rescheduling…');
    startTransition(() => send(to));
  }

  return (
    <>
      <div className="mt-4 flex flex-wrap gap-3">
        <Button ref={fitButton} aria-disabled={isPending} onClick={() => press('personal')}>
          {isPersonal ? 'Fit again' : 'Fit to my memory'}
        </Button>
        {isPersonal && (
          <Button aria-disabled={isPending} onClick={() => press('standard')}>
            Go back to standard
          </Button>
        )}
      </div>
      <p role="status" className="mt-3 min-h-12">
        {status}
      </p>
    </>
  );
}
