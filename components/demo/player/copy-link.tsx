'use client';
// Copies a link to the run on screen, or the run as text.
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { copyTextOf } from '#lib/browser/copy.ts';
import type { ShownRun } from './use-demo.ts';

type Props = { readonly shown: ShownRun; address(): string; text(link: string): string };

const copied = { link: 'Copied a link to this moment of the demo.', text: 'Copied the demo as text.' };
const blocked = 'Your browser blocked copying. The link is in the address bar.';

export function CopyLink({ shown, address, text }: Props): ReactNode {
  const [said, setSaid] = useState<{ readonly of: ShownRun; readonly words: string } | null>(null);
  const holder = useRef<HTMLPreElement>(null);
  async function copy(what: keyof typeof copied): Promise<void> {
    const link = new URL(address(), location.href).href;
    holder.current!.textContent = what === 'link' ? link : text(link);
    setSaid({ of: shown, words: (await copyTextOf(holder.current!)) === 'Copied' ? copied[what] : blocked });
  }
  return (
    <div className="relative mt-3 flex flex-wrap items-center gap-2 text-sm">
      <Button size="small" onClick={() => copy('link')}>
        Copy link
      </Button>
      <Button size="small" onClick={() => copy('text')}>
        Copy as text
      </Button>
      <pre ref={holder} translate="no" aria-hidden="true" className="sr-only whitespace-pre!" />
      <span className="text-muted" aria-live="polite">
        {said?.of === shown && said.words}
      </span>
    </div>
  );
}
