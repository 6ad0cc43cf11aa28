'use client';
// A link to a file that the server has to make first. It says so at once, because a browser shows nothing until the
// first byte arrives.
import { type MouseEvent, type ReactNode, useState } from 'react';
import { type ButtonVariant, buttonClass } from '#components/ui/button.tsx';

type Props = { readonly href: string; readonly variant: ButtonVariant; readonly children: ReactNode };

export function DownloadLink({ href, variant, children }: Props): ReactNode {
  const [status, setStatus] = useState('');
  function press(event: MouseEvent): void {
    const isDoubleClick = event.detail > 1;
    if (isDoubleClick || !navigator.onLine) event.preventDefault();
    setStatus(navigator.onLine ? 'On its way to your downloads.' : 'You are offline. Connect and try again.');
  }
  return (
    <p className="mt-4 flex flex-col items-start gap-x-4 gap-y-1 sm:mb-4 sm:flex-row sm:items-center">
      <a href={href} download onClick={press} className={buttonClass(variant)}>
        {children}
      </a>
      <span role="status" className="min-h-6 text-sm text-muted">
        {status}
      </span>
    </p>
  );
}
