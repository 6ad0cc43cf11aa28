import { stringify } from 'node:querystring';
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { OtherCards } from '#components/cards/review/chapter-chooser.tsx';
import { OnlineReview } from '#components/cards/review/online-review.tsx';
import { lessonTitles } from '#lib/node/course/lessons.ts';
import { reviewData } from '#lib/node/server/cards/review/review-data.ts';
import { missesHref } from '#lib/node/server/plan/tonight.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import type { Query } from '#lib/query.ts';

export const metadata: Metadata = { title: 'Cards', description: 'The recall cards that are due, one at a time.' };
/** The first card is in the HTML, so that it shows before any script has loaded. */
export const dynamic = 'force-dynamic';

export default async function ReviewPage({ searchParams }: { searchParams: Promise<Query> }): Promise<ReactNode> {
  const query = await searchParams;
  const who = query.misses !== undefined && (await viewer());
  if (who) redirect(await missesHref(who.id, await learnerDay(Date.now())));
  // Without the database, the browser can still review its copy of the deck.
  const data = await reviewData(query).catch((error: unknown) => void console.error(error));
  return (
    <article className="page page-round">
      <noscript>Cards need JavaScript.</noscript>
      <OnlineReview key={stringify(query)} query={stringify(query)} sent={data && { json: JSON.stringify(data) }} />
      <OtherCards titles={lessonTitles()} />
    </article>
  );
}
