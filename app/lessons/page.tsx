import type { Metadata } from 'next';
import Link from 'next/link';
import { AtLevel } from '#components/lessons/at-level.tsx';
import { ReadTick } from '#components/lessons/read-tick.tsx';
import { DepthChoice } from '#components/plan/depth.tsx';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import type { Depth } from '#lib/cards/card.ts';
import type { Lesson } from '#lib/node/course/lessons.ts';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { parts } from '#lib/node/course/parts.ts';
import { lessonsInDepth, pathLessons } from '#lib/node/course/path.ts';

export const metadata: Metadata = {
  title: 'Lessons',
  description: 'Distributed locks in order: from a seat sold 47 times to the answer that gets you hired.',
};

export default function LessonsPage() {
  const path = pathLessons();
  const minutes = (depth: Depth): number => path.reduce((sum, { passages }) => sum + minutesAt(passages, depth), 0);
  const inDepth = lessonsInDepth();
  return (
    <article className="page">
      <PageHeader title="Lessons">
        <p>
          These {path.length} answer what interviewers ask most. They take{' '}
          <AtLevel text={(depth) => `${(minutes(depth) / 60).toFixed(1)} hours.`} />
        </p>
      </PageHeader>
      <DepthChoice />
      <ol aria-label="The path" className="mt-3 mb-14">
        {path.map((lesson, at) => (
          <Row key={lesson.slug} lesson={lesson} number={at + 1} />
        ))}
      </ol>
      <h2 className="font-serif text-2xl font-[620]">In depth</h2>
      <p className="mt-1 text-muted">Read these when you need them.</p>
      <PlaceLinks here="/lessons" className="mb-6" />
      {parts.map(({ id, title }) => (
        <section key={id} aria-labelledby={id} className="mb-12">
          <h3 id={id} className="mb-3 text-lg font-[600]">
            {title}
          </h3>
          <ul>
            {inDepth
              .filter(({ part }) => part === id)
              .map((lesson) => (
                <Row key={lesson.slug} lesson={lesson} />
              ))}
          </ul>
        </section>
      ))}
    </article>
  );
}

function Row({ lesson, number }: { lesson: Lesson; number?: number }) {
  return (
    <li className="border-t border-line first:border-ink">
      <Link
        href={`/lessons/${lesson.slug}`}
        className="group relative grid grid-cols-[2rem_1fr_auto] gap-x-2 pt-4 pb-[1.375rem] text-ink no-underline"
      >
        <span className="pt-0.5 text-muted tabular-nums">{number}</span>
        <span>
          <span className="font-serif text-xl font-[580] group-hover:underline">{lesson.title}</span>
          <span className="mt-0.5 block text-muted">{lesson.question}</span>
        </span>
        <span className="pt-1 text-right text-sm whitespace-nowrap text-muted">
          <AtLevel text={(depth) => `${minutesAt(lesson.passages, depth)} min`} />
          <span className="block">
            <ReadTick slug={lesson.slug} />
          </span>
        </span>
      </Link>
    </li>
  );
}
