// The story with which home greets a newcomer, at an address that lasts.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { FirstMinute } from '#components/home/first-minute.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { firstMinuteProps } from '../../first-minute-props.ts';

const title = 'Why locks, in one minute';
const description = 'Two servers sell the last seat of a flight. Stop them, one step at a time.';

export const metadata: Metadata = { title: `${title}: 47 tickets`, description };

export default function TicketsPage(): ReactNode {
  return (
    <article className="page page-story">
      <PageHeader eyebrow={<Anchor href="/demos">Demos</Anchor>} title={title}>
        <p className="max-sm:hidden">{description}</p>
      </PageHeader>
      <FirstMinute {...firstMinuteProps()} />
      <p className="mt-6 border-t border-line">
        <Anchor href="/lessons/seat-14a" className="inline-flex min-h-11 items-center">
          Read the whole story in chapter 1
        </Anchor>
      </p>
    </article>
  );
}
