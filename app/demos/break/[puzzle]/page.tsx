// One puzzle. The build searches for its par.
import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import { StepEnd } from '#components/plan/step-end.tsx';
import { PuzzlePlay } from '#components/puzzles/puzzle-play.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { breakPuzzleById, breakPuzzles } from '#content/puzzles/index.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { parOf } from '#lib/puzzles/judgement.ts';

type Props = { params: Promise<{ puzzle: string }> };

export const dynamicParams = false;

export function generateStaticParams() {
  return breakPuzzles.map(({ id }) => ({ puzzle: id }));
}

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const puzzle = breakPuzzleById((await params).puzzle);
  return puzzle ? { title: `Break it: ${puzzle.title}`, description: puzzle.goal } : {};
}

export default async function PuzzlePage({ params }: Props) {
  const puzzle = breakPuzzleById((await params).puzzle);
  if (!puzzle) notFound();
  const place = breakPuzzles.indexOf(puzzle);
  const next = breakPuzzles[place + 1];
  const lesson = lessonBySlug(puzzle.lesson);
  return (
    // A small heading, so that the goal, the picture and the moves fit on one screen.
    <article className="page page-wide pt-4! sm:pt-7! max-sm:[&_h1]:text-[1.75rem] [&>header]:mb-3 sm:[&>header]:mb-5">
      <PageHeader
        eyebrow={
          <>
            <Link href="/demos/break" className="text-muted hover:text-ink">
              Break it
            </Link>
            , puzzle {place + 1} of {breakPuzzles.length}
          </>
        }
        title={puzzle.title}
      >
        <div className="max-sm:text-sm">
          <p>{puzzle.story}</p>
          <p className="mt-1 text-ink max-sm:text-[0.9375rem] max-sm:leading-snug">
            <span className="font-semibold">Your goal:</span> {puzzle.goal}
          </p>
        </div>
      </PageHeader>
      <PuzzlePlay
        key={puzzle.id}
        puzzle={puzzle}
        par={parOf(puzzle)}
        next={next ? { href: `/demos/break/${next.id}`, title: next.title } : null}
      />
      <StepEnd kind="level" id={puzzle.id} />
      {lesson && (
        <p className="mt-8">
          Related lesson: <Link href={`/lessons/${lesson.slug}`}>{lesson.title}</Link>.
        </p>
      )}
    </article>
  );
}
