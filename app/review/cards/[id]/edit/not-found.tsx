import type { ReactNode } from 'react';
import { NotFoundPage } from '#components/shell/not-found-page.tsx';
import { Anchor } from '#components/ui/anchor.tsx';

export default function NoSuchCard(): ReactNode {
  return (
    <NotFoundPage title="This is not one of your cards">
      If it was deleted while you were editing it, your text is in <Anchor href="/review/cards/new">New card</Anchor>.
    </NotFoundPage>
  );
}
