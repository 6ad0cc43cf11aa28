import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { LazyNote } from '#components/cards/lazy-note.tsx';
import { AtLevel } from '#components/lessons/at-level.tsx';
import { Contents } from '#components/lessons/contents/contents.tsx';
import { LessonEnd } from '#components/lessons/lesson-end.tsx';
import { MoreExercises } from '#components/lessons/mdx/exercises.tsx';
import { MovedAnchors } from '#components/lessons/mdx/moved-anchors.tsx';
import { OpenLinkedFold } from '#components/lessons/mdx/open-linked-fold.tsx';
import { registry } from '#components/lessons/mdx/registry.tsx';
import { RestoreFolds } from '#components/lessons/restore-folds.tsx';
import { ChangedNote } from '#components/lessons/revisions.tsx';
import { TonightsPart } from '#components/lessons/screens/tonights-part.tsx';
import { LessonPuzzles } from '#components/puzzles/lesson-puzzles.tsx';
import { SourcesSection } from '#components/sources/sources-section.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { chapters } from '#content/path.ts';
import type { Card } from '#lib/cards/card.ts';
import { aboutLesson } from '#lib/cards/note.ts';
import { backingOf } from '#lib/node/course/backing.ts';
import { puzzlesOfLesson } from '#lib/node/course/lesson-puzzles.ts';
import { allLessons, lessonBySlug } from '#lib/node/course/lessons.ts';
import { markClaims } from '#lib/node/course/mdx/mark-claims.ts';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { render } from '#lib/node/course/mdx/render.ts';
import { screensOf } from '#lib/node/course/mdx/screens.ts';
import { wrapScreens } from '#lib/node/course/mdx/wrap-screens.ts';
import { pathPlaceOf } from '#lib/node/course/path.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { summary } from '#lib/plan/types.ts';

type Props = { params: Promise<{ slug: string }> };

export const dynamicParams = false;

export function generateStaticParams() {
  return allLessons().map(({ slug }) => ({ slug }));
}

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const lesson = lessonBySlug((await params).slug);
  return lesson ? { title: lesson.title, description: lesson.promise } : {};
}

export default async function LessonPage({ params }: Props) {
  const lesson = lessonBySlug((await params).slug);
  if (!lesson) notFound();
  const lessons = allLessons();
  const { onPath, number, of, next } = pathPlaceOf(lesson.slug);
  const place = onPath ? `Chapter ${number} of ${of}` : 'Reference';
  // On the path, the order says it.
  const buildsOn = onPath ? [] : lessons.filter(({ slug }) => lesson.needs.includes(slug));
  const backing = (card: Card) => backingOf(card, lessons, lesson.slug);
  const parts = { ...lesson, backing };
  const chapter = chapters.find((one) => one.lesson === lesson.slug);
  const question = questionById(chapter?.question ?? chapter?.related ?? '');
  const sections = lesson.headings.flatMap(({ depth, anchor, text }) =>
    depth === 2 ? { anchor, text: text.replaceAll('`', '') } : [],
  );
  const screens = screensOf(lesson.tree);
  const Body = await render(lesson.body, wrapScreens(screens), markClaims);
  return (
    <article
      data-lesson={sections[0]?.anchor === summary ? 'summed-up' : ''}
      data-early-press=""
      className="page relative min-[70rem]:max-w-[72rem] min-[70rem]:pr-92 min-[70rem]:pl-52"
    >
      <Contents sections={sections} chapter={onPath ? { slug: lesson.slug, number, title: lesson.title } : undefined} />
      <PageHeader
        eyebrow={
          // One string, so that the text after it does not move when the web fonts load.
          <HoverPrefetchLink href="/lessons" data-whole-lesson="" className="text-muted hover:text-ink">
            <AtLevel text={(depth) => `${place}, ${minutesAt(lesson.passages, depth)} minutes`} />
          </HoverPrefetchLink>
        }
        title={lesson.title}
      />
      <MovedAnchors slug={lesson.slug} />
      <ChangedNote revised={lesson.revised} />
      <p className="prose mb-6" data-lesson-question="">
        <span className="sr-only">The interviewer asks: </span>
        <i className="text-xl">{`“${lesson.question}”`}</i>
      </p>
      {buildsOn.length > 0 && (
        <p data-whole-lesson="" className="-mt-3 mb-6 flex flex-wrap gap-x-3 text-sm/6 text-muted">
          Builds on
          {buildsOn.map(({ slug, title }) => (
            <HoverPrefetchLink key={slug} href={`/lessons/${slug}`} className="text-muted">
              {title}
            </HoverPrefetchLink>
          ))}
        </p>
      )}
      <div className="prose outline-none" data-lesson-text="" tabIndex={-1}>
        <Body components={registry(parts)} />
        <MoreExercises lesson={parts} />
        <LessonPuzzles puzzles={puzzlesOfLesson(lesson.slug)} />
      </div>
      <div data-whole-lesson="">
        <div className="mt-6">
          <LazyNote key={lesson.slug} about={aboutLesson(lesson.slug)} />
        </div>
        <LessonEnd
          slug={lesson.slug}
          practice={chapter && question && { question: question.id, asks: question.asks, help: chapter.help }}
          hasQuiz={onPath}
          hasCards={lesson.cards.length > 0}
          next={next}
        />
      </div>
      <RestoreFolds slug={lesson.slug} />
      <TonightsPart key={lesson.slug} slug={lesson.slug} screens={screens.map(({ passage }) => passage)} />
      <SourcesSection cites={lesson.cites} />
      <OpenLinkedFold />
    </article>
  );
}
