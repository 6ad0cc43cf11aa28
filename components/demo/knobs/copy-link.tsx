'use client';
// Keeps the address of the page up to date with the demo, and has buttons to copy the link or the run as text.
import { useEffect, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import type { DemoState } from '../player/use-demo.ts';

type Copied = 'nothing' | 'link' | 'text' | 'link failed' | 'text failed';

const said: { readonly [what in Copied]: string } = {
  nothing: '',
  link: 'Copied a link to this moment of the demo.',
  text: 'Copied the demo as text.',
  'link failed': 'Your browser blocked copying. The link is in the address bar.',
  'text failed': 'Your browser blocked copying. You can copy the table under “As text” instead.',
};

/** The state is null: with the router's own, the router would ignore the change and later restore its address. */
function show(address: string) {
  history.replaceState(null, '', address);
}

/** The address does not change while a run plays, or before the reader has done anything. */
export function CopyLink({
  state,
  turned,
  address,
  text,
}: {
  state: DemoState;
  /** Changes whenever a setting changes. */
  turned: string;
  /** Computes the path and query of the current run. */
  address: () => string;
  text: (address: string) => string;
}) {
  const [copied, setCopied] = useState<Copied>('nothing');
  const { trace, cursor, running } = state;
  const touched = useRef(false);
  const opened = useRef({ trace, cursor, turned });
  const latest = useRef(address);
  latest.current = address;
  useEffect(() => {
    const { trace: first, cursor: place, turned: knobs } = opened.current;
    if (first !== trace || place !== cursor || knobs !== turned) touched.current = true;
    setCopied('nothing');
    if (running || !touched.current) return;
    function stop(): void {
      clearTimeout(wait);
      document.removeEventListener('click', update, true);
    }
    function update(): void {
      stop();
      show(latest.current());
    }
    const wait = setTimeout(update, 250);
    // A click may open another page, and a later change of the address would cancel that.
    document.addEventListener('click', update, true);
    return stop;
  }, [trace, cursor, running, turned]);

  const copy = async (what: 'link' | 'text') => {
    const link = new URL(address(), location.href).href;
    try {
      await navigator.clipboard.writeText(what === 'link' ? link : text(link));
      setCopied(what);
    } catch {
      show(link);
      setCopied(`${what} failed`);
    }
  };
  return (
    <div className="flex flex-wrap items-center gap-2 text-sm">
      <Button size="small" onClick={() => copy('link')}>
        Copy link
      </Button>
      <Button size="small" onClick={() => copy('text')}>
        Copy as text
      </Button>
      <span className="text-muted empty:absolute not-empty:ml-1" aria-live="polite">
        {said[copied]}
      </span>
    </div>
  );
}
