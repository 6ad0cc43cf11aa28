import type { Metadata } from 'next';
import { Drills } from '#components/quiz/drills/drills.tsx';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allLessons } from '#lib/node/course/lessons.ts';

export const metadata: Metadata = {
  title: 'Numeric drills',
  description: 'Practise the calculations behind Redlock, sessions, leases and takeovers, with worked answers.',
};

export default function DrillsPage() {
  return (
    <article className="page">
      <PageHeader title="Numeric drills">
        <p>
          These calculations come up in interviews. Type your answer to see the worked solution. Some drills also appear
          as review cards, with new numbers each time.
        </p>
      </PageHeader>
      <div className="max-w-[42rem]">
        <Drills titles={Object.fromEntries(allLessons().map(({ slug, title }) => [slug, title]))} />
      </div>
      <PlaceLinks here="/drills" />
    </article>
  );
}
