// Typed words whose field is gone, or which the server could not add to their answer.
import type { ReactNode } from 'react';
import { OtherDrafts } from '#components/sync/other-drafts.tsx';
import { discardDraft } from '#lib/browser/drafts/store.ts';
import { useDrafts } from '#lib/browser/drafts/use-draft.ts';
import { valueIn } from '#lib/sync/draft.ts';

/** `isUsed` gets a draft's name without the prefix. */
type Props = { prefix: string; isUsed?: (name: string, text: string) => boolean };

export function UnusedDrafts({ prefix, isUsed }: Props): ReactNode {
  const others = useDrafts(prefix).flatMap((draft) => {
    const { text } = Object(valueIn(draft));
    if (typeof text !== 'string' || !text.trim() || isUsed?.(draft.name.slice(prefix.length), text.trim())) return [];
    return { text, discard: () => discardDraft(draft) };
  });
  return <OtherDrafts title="A draft that is not part of your answer" others={others} />;
}
