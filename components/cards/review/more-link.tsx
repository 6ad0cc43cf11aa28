'use client';
// Leads to more cards. The next page chooses what it offers in turn, so the server should have all grades by then.
import { useRouter } from 'next/navigation';
import type { MouseEvent, ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { sendSoon } from '#lib/browser/fetch-review.ts';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { moreAddress } from '#lib/cards/review/more.ts';

type Props = { readonly ids: readonly string[]; readonly className: string; readonly isMain?: boolean };

export function MoreLink({ ids, className, isMain = false }: Props): ReactNode {
  const router = useRouter();
  function sendFirst(event: MouseEvent): void {
    const { waiting, trouble } = outbox.state;
    if (waiting === 0 || trouble || event.metaKey || event.ctrlKey || event.shiftKey) return;
    event.preventDefault();
    void sendSoon().then(() => router.push(moreAddress(ids)));
  }
  return (
    <Anchor href={moreAddress(ids)} className={className} data-enter={isMain ? '' : undefined} onClick={sendFirst}>
      {ids.length === 1 ? '1 more card' : `${ids.length} more cards`} {isMain && <Kbd>enter</Kbd>}
    </Anchor>
  );
}
