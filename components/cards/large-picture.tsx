// A card's picture over the whole screen. One that is larger than the screen scrolls.
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { Button } from '#components/ui/button.tsx';

type Props = { readonly picture: HTMLImageElement; readonly onClose: () => void };

function open(dialog: HTMLDialogElement | null): void {
  if (dialog && !dialog.open) dialog.showModal();
}

export function LargePicture({ picture: { src, alt, naturalWidth }, onClose }: Props): ReactNode {
  // A small picture grows to at most twice its size. A photo shrinks until a phone can find its way around in it.
  const width = `clamp(min(100%, ${2 * naturalWidth}px), ${naturalWidth}px, max(100%, 75rem))`;
  return createPortal(
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape and the button close it too
    <dialog
      ref={open}
      aria-label="Picture"
      onClose={onClose}
      onClick={({ currentTarget }) => currentTarget.close()}
      className="size-full max-h-none max-w-none cursor-zoom-out flex-col bg-paper text-ink open:flex"
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll it */}
      <div tabIndex={0} className="flex min-h-0 grow overflow-auto overscroll-contain -outline-offset-2">
        {/* biome-ignore lint/performance/noImgElement: the file is shown as it is */}
        <img src={src} alt={alt} style={{ width }} className="m-auto max-w-none shrink-0 bg-white" />
      </div>
      <p className="border-t border-line p-3 text-right">
        <Button>Close</Button>
      </p>
    </dialog>,
    document.body,
  );
}
