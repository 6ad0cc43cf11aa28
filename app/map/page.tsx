import type { Metadata } from 'next';
import { ConceptMap } from '#components/lessons/concept-map.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allLessons } from '#lib/node/course/lessons.ts';
import { parts } from '#lib/node/course/parts.ts';

export const metadata: Metadata = {
  title: 'Concept map',
  description: 'All lessons and what each builds on, in one picture.',
};

export default function MapPage() {
  const concepts = allLessons().map(({ slug, title, part, needs }) => ({ slug, title, part, needs }));
  return (
    <article className="page page-wide">
      <PageHeader title="Concept map">
        <p>
          All lessons, and what each builds on.
          <span className="max-[76rem]:hidden"> Point at a lesson to see what to read first.</span>
        </p>
      </PageHeader>
      <ConceptMap concepts={concepts} parts={parts} />
    </article>
  );
}
