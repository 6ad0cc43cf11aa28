// Statistics of a learner's cards, and their personal parameters.
import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { DeckTools } from '#components/cards/deck/deck-links.tsx';
import { Calendar } from '#components/cards/stats/calendar.tsx';
import { Hardest } from '#components/cards/stats/hardest.tsx';
import { Parameters } from '#components/cards/stats/parameters.tsx';
import { Retention } from '#components/cards/stats/retention.tsx';
import { Totals } from '#components/cards/stats/totals.tsx';
import { Forwards } from '#components/lessons/mdx/forwards.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { loadStatistics } from '#lib/node/server/cards/stats/stats.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { changeParameters } from './actions.ts';

const title = 'Card statistics';
export const metadata: Metadata = {
  title,
  description: 'How many cards you remember, and on which days you reviewed them.',
};
export const dynamic = 'force-dynamic';

export default async function StatisticsPage(): Promise<ReactNode> {
  const who = await viewer();
  const today = await learnerDay(Date.now());
  const statistics = who && (await loadStatistics(who.id, today));
  if (!statistics) return <NothingYet />;
  const { days, reviews, cards, known, missed, hardest, fit } = statistics;
  return (
    <article className="page page-left">
      <NewDay today={today} />
      <DeckTools current="/review/stats" />
      <PageHeader title={title}>
        <p>
          How your rounds have gone so far. For the coming days, see <Link href="/progress">Progress</Link>.
        </p>
      </PageHeader>
      <Forwards links={{ forecast: '/progress#recall' }} />
      <Totals
        totals={[
          [cards, 'card', 'reviewed', 'No card reviewed'],
          [known + missed, 'time', 'asked', 'None asked yet'],
          [missed, 'time', 'missed', 'None missed'],
        ]}
        className="-mt-3"
      />
      {reviews > 0 && <Calendar days={days} reviews={known + missed} today={today.date} />}
      <Retention days={days} />
      <Hardest cards={hardest} />
      <Parameters fit={fit} reviews={reviews} today={today} change={changeParameters} />
    </article>
  );
}

function NothingYet(): ReactNode {
  return (
    <article className="page page-left">
      <DeckTools current="/review/stats" />
      <PageHeader title={title}>
        <p>Review your first cards. This page then shows how many you remember.</p>
      </PageHeader>
      <Link href="/review" className={`${buttonClass('primary')} max-sm:w-full`}>
        Review cards
      </Link>
    </article>
  );
}
