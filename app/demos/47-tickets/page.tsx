// The story with which home greets a newcomer, at an address that lasts.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { FirstMinute } from '#components/home/first-minute.tsx';
import { LinkRows } from '#components/home/link-rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { firstMinuteProps } from '#lib/node/server/lessons/first-minute.ts';

const title = 'Why locks, in one minute';
const description = 'Two servers sell the last seat of a flight. Stop them, one step at a time.';

const onward = [
  { href: '/lessons/seat-14a', action: 'Read the whole story', why: 'Chapter 1, “Seat 14A: the race”' },
  { href: '/demos', action: 'All demos', why: 'Cause the faults yourself' },
];

export const metadata: Metadata = { title: `${title}: 47 tickets`, description };

export default function TicketsPage(): ReactNode {
  return (
    <article className="page page-wide home page-story">
      <PageHeader title={title}>
        <p className="max-sm:text-[0.9375rem]/snug">{description}</p>
      </PageHeader>
      <div className="home-picture">
        <FirstMinute {...firstMinuteProps()} leads="always" />
      </div>
      <LinkRows label="After this demo" links={onward} />
    </article>
  );
}
