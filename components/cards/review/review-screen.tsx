'use client';
// The review, or the offer of first cards.
import { Fragment, type ReactNode } from 'react';
import { NewDay } from '#components/plan/new-day.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import { StudyHead } from '../deck/study-head.tsx';
import { EmptyDeck } from './empty-deck.tsx';
import { Session } from './session.tsx';

/** `refresh` gets the data again. */
export function ReviewScreen({ data, refresh }: { data: ReviewData; refresh: () => void }): ReactNode {
  if (data.kind === 'empty') {
    return (
      <>
        <PageHeader title="Review" />
        <EmptyDeck starter={data.starter} refresh={refresh} />
      </>
    );
  }
  const { key, trouble, ...session } = data;
  return (
    <>
      <NewDay today={data.today} refresh={refresh} />
      {/* Each day has a session of its own. */}
      <Fragment key={`${key} ${data.today.end}`}>
        <StudyHead chosen={data.chosen} trouble={trouble} cards={data.cards.length} />
        <Session {...session} />
      </Fragment>
    </>
  );
}
