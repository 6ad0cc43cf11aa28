// Copies the address of the run on screen.
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { copyTextOf } from '#lib/browser/copy.ts';
import type { LiveControls } from '#lib/demo/live/live-demo.ts';
import { queryOf } from '#lib/demo/live/setting.ts';
import type { Live } from './use-live.ts';

export function Share({ live }: { readonly controls: LiveControls; readonly live: Live }): ReactNode {
  const text = useRef<HTMLSpanElement>(null);
  const address = `${location.origin}${location.pathname}${queryOf(live.run.setting)}#demo`;
  const [copied, setCopied] = useState('');
  async function share(): Promise<void> {
    const result = await copyTextOf(text.current!);
    if (result === 'Copied') return setCopied(address);
    history.replaceState(null, '', address);
    live.notify('not copied');
  }
  return (
    <>
      <Button
        variant="plain"
        className="z-1 -my-3 min-w-11 justify-end! px-0! print:hidden"
        aria-live="polite"
        onClick={share}
      >
        {copied === address ? 'Copied' : 'Share'}
      </Button>
      <span ref={text} aria-hidden="true" className="sr-only">
        {address}
      </span>
    </>
  );
}
