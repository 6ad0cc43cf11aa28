import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { DemoThumbnail } from '#components/demo/demo-thumbnail.tsx';
import { AtLevel } from '#components/lessons/at-level.tsx';
import { OpenLinkedFold } from '#components/lessons/mdx/open-linked-fold.tsx';
import { ReadTick } from '#components/lessons/read-tick.tsx';
import { DepthChoice } from '#components/plan/depth.tsx';
import { FetchedMarks } from '#components/progress/fetched-marks.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { livePages } from '#content/live/pages.ts';
import { standaloneChapters } from '#content/path.ts';
import type { Depth } from '#lib/cards/card.ts';
import { counted } from '#lib/in-words.ts';
import { type Lesson, lessonBySlug } from '#lib/node/course/lessons.ts';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { formerSlugs } from '#lib/node/course/moved.ts';
import { parts } from '#lib/node/course/parts.ts';
import { lessonsInDepth, pathLessons } from '#lib/node/course/path.ts';
import { emptyMarks } from '#lib/node/server/progress/chapters.ts';

export const metadata: Metadata = {
  title: 'Lessons',
  description: 'Distributed locks in order: from a seat sold 47 times to the answer that gets you hired.',
};

const beside = [
  { href: '/cheat-sheet', name: 'Cheat sheet' },
  { href: '/sources', name: 'Sources' },
] as const;

export default function LessonsPage() {
  const path = pathLessons();
  const hoursAt = (depth: Depth): string =>
    (path.reduce((sum, { passages }) => sum + minutesAt(passages, depth), 0) / 60).toFixed(1);
  const listed = path.map(({ slug, title, passages }) => ({
    id: slug,
    title,
    minutes: <AtLevel text={(depth) => `${minutesAt(passages, depth)} min`} />,
  }));
  const inDepth = lessonsInDepth();
  return (
    <article className="page page-wide">
      <FetchedMarks listed={listed} empty={emptyMarks()}>
        <NamedLessons />
      </FetchedMarks>
      <div className="mt-1 mb-7 flex flex-wrap items-center justify-between gap-x-6">
        <p className="pt-2 text-sm text-muted sm:pt-0">
          In this order, they take <AtLevel text={hoursAt} /> hours.
        </p>
        <MoreToRead />
      </div>
      <div className="flex flex-wrap items-center justify-between gap-x-10">
        <h2 className="font-serif text-xl font-[620]">Reference</h2>
        <DepthChoice />
      </div>
      <p className="-mb-3 text-muted">Read these when you need them.</p>
      {parts.map(({ id, title }) => {
        const lessons = inDepth.filter(({ part }) => part === id);
        return (
          <Fold key={id} heading={<h3 id={id}>{title}</h3>} note={counted(lessons.length, 'page')}>
            <ul className="gap-x-14 lg:columns-2">
              {lessons.map((lesson) => (
                <Row key={lesson.slug} lesson={lesson} />
              ))}
            </ul>
          </Fold>
        );
      })}
      <OpenLinkedFold />
    </article>
  );
}

function MoreToRead(): ReactNode {
  return (
    <nav aria-label="More to read" className="flex gap-x-6 text-[0.9375rem]">
      {beside.map(({ href, name }) => (
        <Link key={href} href={href} prefetch={false} className="inline-flex min-h-11 items-center">
          {name}
        </Link>
      ))}
    </nav>
  );
}

function NamedLessons(): ReactNode {
  return (
    <nav aria-labelledby="one-subject" className="mb-5 sm:mb-7">
      <h2 id="one-subject" className="font-serif text-[1.0625rem] font-[620] sm:text-xl">
        Short of time? Start with any of these
      </h2>
      <ul className="mt-2 grid grid-cols-2 gap-2.5 sm:gap-4 lg:grid-cols-4">
        {standaloneChapters.map((slug) => {
          const demo = livePages.find(({ chapter }) => chapter === slug)!;
          return (
            <li key={slug} className="grid grid-cols-1">
              <Link
                href={`/lessons/${slug}`}
                className="raised-sheet group p-2.5 text-ink no-underline hover:border-muted sm:p-4"
              >
                <DemoThumbnail id={demo.id} />
                <span className="mt-2 block font-serif text-[length:min(0.9375rem,4.2vw)]/tight font-[580] group-hover:underline sm:text-lg/tight">
                  {lessonBySlug(slug)?.title}
                </span>
                <span className="mt-1 block text-sm text-muted max-sm:hidden">{demo.title}</span>
              </Link>
            </li>
          );
        })}
      </ul>
    </nav>
  );
}

function Row({ lesson }: { lesson: Lesson }) {
  return (
    <li className="break-inside-avoid border-b border-line">
      <Link href={`/lessons/${lesson.slug}`} className="group relative flex gap-x-2 pt-3 pb-5 text-ink no-underline">
        <span className="grow">
          <span className="font-serif text-lg/snug font-[580] sm:text-xl group-hover:underline">{lesson.title}</span>
          <span className="mt-0.5 block text-[0.9375rem]/snug text-muted">{lesson.question}</span>
        </span>
        <span className="pt-1 text-right text-sm whitespace-nowrap text-muted">
          <AtLevel text={(depth) => `${minutesAt(lesson.passages, depth)} min`} />
          <span className="block">
            <ReadTick slug={lesson.slug} formerSlugs={formerSlugs(lesson.slug)} />
          </span>
        </span>
      </Link>
    </li>
  );
}
