// Copies a link to the run on screen, on the demo's own page. A note says if that failed, or who cannot open the link.
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { copyTextOf } from '#lib/browser/copy.ts';
import { fetchSharedOrigin, type LinkReach, linkReachOf } from '#lib/browser/shared-origin.ts';
import { livePathOf } from '#lib/demo/live/address.ts';
import type { LiveControls } from '#lib/demo/live/live-demo.ts';
import { queryOf } from '#lib/demo/live/setting.ts';
import type { Live } from './use-live.ts';

type Shared = { readonly path: string; readonly link: string; readonly isCopied: boolean };

const limits: Record<LinkReach, string> = {
  computer: 'The link opens only on this computer.',
  network: 'The link opens only in your network.',
  anywhere: '',
};

const noteOf = ({ link, isCopied }: Shared): string =>
  `${isCopied ? '' : 'Your browser did not allow copying. Copy it from here.'} ${limits[linkReachOf(link)]}`.trim();

export function Share({ controls, live }: { readonly controls: LiveControls; readonly live: Live }): ReactNode {
  const path = livePathOf(controls.id) + queryOf(live.run.setting);
  const text = useRef<HTMLSpanElement>(null);
  const origin = useRef<Promise<string>>(null);
  const [last, setLast] = useState<Shared | null>(null);
  const shared = last?.path === path ? last : null;
  const note = shared && noteOf(shared);

  /** Begins before the press, since Safari refuses to copy after a wait. */
  function askOrigin(): Promise<string> {
    origin.current ??= fetchSharedOrigin(location.origin);
    return origin.current;
  }
  async function share(): Promise<void> {
    const element = text.current!;
    const link = (await askOrigin()) + path;
    element.textContent = link;
    setLast({ path, link, isCopied: (await copyTextOf(element)) === 'Copied' });
  }
  return (
    <>
      <Button
        variant="plain"
        className="z-1 -my-3 min-w-11 justify-end! px-0! print:hidden"
        aria-live="polite"
        onPointerEnter={askOrigin}
        onFocus={askOrigin}
        onClick={share}
      >
        {shared?.isCopied ? 'Copied' : 'Share'}
      </Button>
      <span ref={text} translate="no" aria-hidden="true" className="sr-only" />
      <div aria-live="polite" className="absolute">
        {note && <Note words={note} link={shared.link} onClose={() => setLast(null)} />}
      </div>
    </>
  );
}

const show = (popover: HTMLElement | null): void => popover?.showPopover();

/** Escape closes it, and so does a press elsewhere. */
function Note({ words, link, onClose }: { words: string; link: string; onClose: () => void }): ReactNode {
  return (
    <p
      ref={show}
      popover="auto"
      onBeforeToggle={({ newState }) => newState === 'closed' && onClose()}
      className="inset-x-[1.125rem] m-auto max-w-lg rounded-[3px] border border-ink bg-raised px-4 py-3 text-base text-ink backdrop:bg-paper/70"
    >
      {words}
      <a href={link} translate="no" className="block min-h-11 py-2 text-sm break-all">
        {link}
      </a>
    </p>
  );
}
