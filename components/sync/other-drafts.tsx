// The texts that compete with the one in a form, such as one that was typed on another device at the same time.
import { type ReactNode, useRef } from 'react';
import { Button } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import type { OtherDraft } from '#lib/browser/drafts/field.ts';

type Props = {
  /** A draft whose form is gone cannot be opened, so it is shown in full. */
  readonly others: readonly (Pick<OtherDraft, 'text' | 'discard'> & Partial<OtherDraft>)[];
  readonly title?: string;
  readonly isCode?: boolean;
};

export function OtherDrafts({ others, title = 'You have another draft', isCode }: Props): ReactNode {
  const list = useRef<HTMLDivElement>(null);

  /** The press may remove its own button, so the list takes the focus. */
  function press(act: () => void): void {
    list.current?.setAttribute('tabindex', '-1');
    list.current?.focus({ preventScroll: true });
    act();
  }

  return (
    <div ref={list} aria-live="polite" className="font-sans text-[0.9375rem] outline-none" {...pressOnce}>
      {others.map(({ text, excerpt = text, open, discard }, at) => (
        <fieldset key={at} aria-label="Another draft" className="my-3 min-w-0 border-l-2 border-ink pl-3">
          <p className="font-medium">{title}</p>
          {/* It changes with the typing, which a screen reader should not interrupt. */}
          <p
            aria-live="off"
            translate="no"
            className={`whitespace-pre-wrap text-muted wrap-anywhere ${open ? 'line-clamp-3' : ''} ${isCode ? 'font-mono text-sm' : ''}`}
          >
            {excerpt}
          </p>
          <p className="mt-1.5 flex gap-5">
            {open && (
              <Button size="small" onClick={() => press(open)}>
                Switch to it
              </Button>
            )}
            <Button variant="plain" size="small" className="px-0!" onClick={() => press(discard)}>
              Delete it
            </Button>
          </p>
        </fieldset>
      ))}
    </div>
  );
}
