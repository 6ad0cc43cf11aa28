'use client';
// Signs out this device, or all of them. Either deletes the learner's drafts, cards and media from the browser.
import Link from 'next/link';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { type SignOutScope, type SignOutWarning, signOut } from '#lib/browser/account/sign-out.ts';
import { noAnswer } from '#lib/browser/outbox/watch-posts.ts';
import { leaveFor } from '#lib/browser/storage/tab-reset.ts';

const labels: Readonly<Record<SignOutScope, string>> = { here: 'Sign out', everywhere: 'Sign out everywhere' };

const warnings: Readonly<Record<SignOutWarning, { text: string; label: string; offersExport?: true }>> = {
  unsent: {
    text: 'Some of your work could not be sent, and you may lose it. Stay signed in until it is saved.',
    label: 'Sign out without saving',
  },
  'other-device': {
    text: 'Check that your other device still shows your progress. Without an account, that is your only way back to it.',
    label: 'Sign out on this device',
  },
  'last-device': {
    text: 'This may be the last device that has your progress. If it is, you cannot get back to it after you sign out.',
    label: 'Sign out anyway',
    offersExport: true,
  },
  'deletes-guest': {
    text: 'Without an account, you lose your progress on all devices.',
    label: 'Sign out and lose my progress',
    offersExport: true,
  },
};

type State = {
  readonly scope: SignOutScope;
  readonly seen: readonly SignOutWarning[];
  readonly status: 'idle' | 'busy' | 'failed';
};

const start: State = { scope: 'here', seen: [], status: 'idle' };

export function SignOutButton({ isGuest = false }: { isGuest?: boolean }): ReactNode {
  const [{ scope, seen, status }, setState] = useState(start);
  const box = useRef<HTMLDivElement>(null);
  const newest = seen.at(-1);
  const warning = newest && warnings[newest];
  useEffect(() => {
    if (warning || status === 'failed') box.current?.scrollIntoView({ block: 'center' });
  }, [warning, status]);

  async function press(pressed: SignOutScope): Promise<void> {
    if (status === 'busy') return;
    if (warning && pressed !== scope) return setState(start);
    setState({ scope: pressed, seen, status: 'busy' });
    try {
      const next = await signOut(pressed, isGuest, seen);
      if (next) setState({ scope: pressed, seen: [...seen, next], status: 'idle' });
      else leaveFor('/');
    } catch {
      setState({ scope: pressed, seen, status: 'failed' });
    }
  }

  /** Beside a warning, the other button cancels. Both stay on the page, so the focus does too. */
  function labelOf(one: SignOutScope): string {
    if (one !== scope) return warning ? 'Stay signed in' : labels[one];
    return status === 'busy' ? 'Signing out' : (warning?.label ?? labels[one]);
  }

  return (
    <div ref={box} className="space-y-3 pb-6">
      {warning && (
        <p key={newest} role="alert" className="font-[560]">
          {warning.text} {warning.offersExport && <Link href="/review/export">Export it first.</Link>}
        </p>
      )}
      {status === 'failed' && (
        <p role="alert" className="font-[560]">
          You may still be signed in. {noAnswer()}
        </p>
      )}
      <p className="flex flex-wrap gap-3" {...pressOnce}>
        {(['here', 'everywhere'] as const).map((one) => (
          <Button key={one} data-early-press="" onClick={() => press(one)} aria-disabled={status === 'busy'}>
            {labelOf(one)}
          </Button>
        ))}
      </p>
    </div>
  );
}
