// The texts that compete with the one in a form, such as one that was typed on another device at the same time.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import type { OtherDraft } from '#lib/browser/drafts/field.ts';

export function OtherDrafts({ others }: { readonly others: readonly OtherDraft[] }): ReactNode {
  return others.map(({ text, open, discard }) => (
    <fieldset
      key={text}
      aria-label="Another draft"
      className="mt-3 min-w-0 border-l-2 border-line pl-3 font-sans text-[0.9375rem]"
    >
      <p className="font-medium">You have another draft</p>
      <p className="line-clamp-4 whitespace-pre-wrap text-muted wrap-anywhere">{text}</p>
      <p className="mt-1.5 flex gap-2">
        <Button size="small" onClick={open}>
          Switch to it
        </Button>
        <Button variant="plain" size="small" onClick={discard}>
          Delete it
        </Button>
      </p>
    </fieldset>
  ));
}
