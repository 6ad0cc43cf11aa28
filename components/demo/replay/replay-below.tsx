'use client';
// Shows a run below a block of text, when a button in that text asks for it.
import { type ComponentProps, createContext, type ReactNode, use, useId, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import type { TitledReplay } from '#lib/story/replay.ts';
import { ReplayFigure } from './replay-figure.tsx';

type Opened = { readonly buttonId: string; readonly replay: TitledReplay } | null;

const OpenReplay = createContext<readonly [Opened, (opened: Opened) => void] | null>(null);

function bringIntoView(section: HTMLElement | null): void {
  section?.focus({ preventScroll: true });
  section?.scrollIntoView({ block: 'nearest' });
}

export function ReplayBelow({ children }: { readonly children: ReactNode }): ReactNode {
  const state = useState<Opened>(null);
  const [opened, setOpened] = state;
  function close(): void {
    if (opened) document.getElementById(opened.buttonId)?.focus();
    setOpened(null);
  }
  return (
    <OpenReplay value={state}>
      {children}
      {opened && (
        <section
          key={opened.buttonId}
          ref={bringIntoView}
          tabIndex={-1}
          aria-label={`The demo: ${opened.replay.title}`}
          onKeyDown={({ key }) => key === 'Escape' && close()}
          className="relative scroll-my-2 border-y border-line font-sans outline-none! print:hidden"
        >
          <p className="py-2.5 pr-14 text-base/6 font-semibold">{opened.replay.title}</p>
          <ReplayFigure replay={opened.replay} />
          <Button variant="plain" className="absolute top-0 right-0 pr-0! text-sm" onClick={close}>
            Close
          </Button>
        </section>
      )}
    </OpenReplay>
  );
}

/** It stands inside a <ReplayBelow>. */
export function ReplayButton({
  replay,
  ...button
}: ComponentProps<'button'> & { readonly replay: TitledReplay }): ReactNode {
  const [opened, setOpened] = use(OpenReplay)!;
  const buttonId = useId();
  const isOpen = opened?.buttonId === buttonId;
  return (
    <button
      {...button}
      type="button"
      id={buttonId}
      aria-expanded={isOpen}
      onClick={() => setOpened(isOpen ? null : { buttonId, replay })}
    />
  );
}
