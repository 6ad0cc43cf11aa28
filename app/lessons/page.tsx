import type { Metadata } from 'next';
import Link from 'next/link';
import { AtLevel } from '#components/lessons/at-level.tsx';
import { OpenLinkedFold } from '#components/lessons/mdx/open-linked-fold.tsx';
import { ReadTick } from '#components/lessons/read-tick.tsx';
import { DepthChoice } from '#components/plan/depth.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { standaloneChapters } from '#content/path.ts';
import type { Depth } from '#lib/cards/card.ts';
import { type Lesson, lessonBySlug } from '#lib/node/course/lessons.ts';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { formerSlugs } from '#lib/node/course/moved.ts';
import { parts } from '#lib/node/course/parts.ts';
import { lessonsInDepth, pathLessons } from '#lib/node/course/path.ts';
import { quizAddress } from '#lib/quiz/address.ts';

export const metadata: Metadata = {
  title: 'Lessons',
  description: 'Distributed locks in order: from a seat sold 47 times to the answer that gets you hired.',
};

const columns = 'gap-x-16 lg:columns-2';

const beside = [
  { href: '/demos', name: 'Demos' },
  { href: '/cheat-sheet', name: 'Cheat sheet' },
  { href: '/sources', name: 'Sources' },
] as const;

export default function LessonsPage() {
  const path = pathLessons();
  const hoursAt = (depth: Depth): string =>
    (path.reduce((sum, { passages }) => sum + minutesAt(passages, depth), 0) / 60).toFixed(1);
  const inDepth = lessonsInDepth();
  return (
    <article className="page page-wide">
      <PageHeader title="Lessons" />
      <nav aria-label="More to study" className="-mt-5 flex flex-wrap gap-x-3.5 text-sm sm:gap-x-6 sm:text-[0.9375rem]">
        <a href={quizAddress()} className="inline-flex min-h-11 items-center">
          Quiz me
        </a>
        {beside.map(({ href, name }) => (
          <Link key={href} href={href} prefetch={false} className="inline-flex min-h-11 items-center">
            {name}
          </Link>
        ))}
      </nav>
      <nav aria-labelledby="one-subject" className="mt-2 mb-7">
        <p id="one-subject" className="text-muted">
          Short of time? Start with any of these.
        </p>
        <ul className="mt-1 grid grid-cols-2 gap-x-5 lg:grid-cols-4">
          {standaloneChapters.map((slug) => (
            <li key={slug} className="flex border-b border-line">
              <Link
                href={`/lessons/${slug}`}
                className="flex min-h-12 grow items-center py-1 font-serif text-lg/tight font-[580] no-underline hover:underline"
              >
                {lessonBySlug(slug)?.title}
              </Link>
            </li>
          ))}
        </ul>
      </nav>
      <h2 className="font-serif text-2xl font-[620]">Chapters</h2>
      <p className="text-muted">
        For the whole course, read them in order. They take <AtLevel text={hoursAt} /> hours.
      </p>
      <ol aria-label="Chapters" className={`mt-2 mb-12 border-t border-ink ${columns}`}>
        {path.map((lesson, at) => (
          <Row key={lesson.slug} lesson={lesson} number={at + 1} />
        ))}
      </ol>
      <div className="flex flex-wrap items-center justify-between gap-x-10">
        <h2 className="font-serif text-2xl font-[620]">Reference</h2>
        <DepthChoice />
      </div>
      <p className="-mb-3 text-muted">Read these when you need them.</p>
      {parts.map(({ id, title }) => {
        const lessons = inDepth.filter(({ part }) => part === id);
        return (
          <Fold key={id} heading={<h3 id={id}>{title}</h3>} note={lessons.length}>
            <ul className={columns}>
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

function Row({ lesson, number }: { lesson: Lesson; number?: number }) {
  return (
    <li className="break-inside-avoid border-b border-line">
      <Link href={`/lessons/${lesson.slug}`} className="group relative flex gap-x-2 pt-3 pb-5 text-ink no-underline">
        {number && <span className="w-6 shrink-0 pt-0.5 text-muted tabular-nums">{number}</span>}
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
