'use client';
// Says why a save failed when trying again will not help. To the code that saves, these failures look like a server that does not
// answer, and Next sends server actions itself. So this watches the answers to all requests of the page.
import { type ReactNode, useEffect, useState } from 'react';
import { Button, buttonClass } from '#components/ui/button.tsx';

type Refusal = 'outdated' | 'limited';

function refusalIn({ status, headers }: Response): Refusal | null {
  // The id of a server action changes with each build.
  if (headers.has('x-nextjs-action-not-found')) return 'outdated';
  return status === 429 ? 'limited' : null;
}

export function RefusalNotice(): ReactNode {
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  useEffect(() => {
    const { fetch } = window;
    window.fetch = async (address, options) => {
      const response = await fetch(address, options);
      const found = refusalIn(response);
      const isSaved = response.ok && options?.method === 'POST';
      if (found || isSaved) setRefusal((before) => (before === 'outdated' ? before : found));
      return response;
    };
    return () => {
      window.fetch = fetch;
    };
  }, []);
  if (!refusal) return null;
  return (
    <div role="alert" className="sticky top-0 z-20 border-b border-ink bg-raised print:hidden">
      <p className="mx-auto flex max-w-[72rem] items-center justify-between gap-x-4 px-[1.125rem] py-2 text-sm">
        {refusal === 'outdated'
          ? 'Fencepost was updated. Reload the page to save again.'
          : 'Not saved yet: too many new visitors from your network. Wait an hour, or sign in.'}
        {refusal === 'outdated' ? (
          <Button size="small" onClick={() => window.location.reload()}>
            Reload
          </Button>
        ) : (
          <a href="/sign-in" className={`${buttonClass('quiet', 'small')} shrink-0`}>
            Sign in
          </a>
        )}
      </p>
    </div>
  );
}
