// One puzzle to break.
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { PuzzleFrame } from '#components/puzzles/puzzle-frame.tsx';
import { PuzzlePlay } from '#components/puzzles/puzzle-play.tsx';
import { puzzleCards } from '#content/misses/puzzles.ts';
import { pars } from '#content/puzzles/best-results.ts';
import { breakPuzzleById } from '#content/puzzles/index.ts';
import { puzzlePlaceOf } from '#content/puzzles/list.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';

type Props = { params: Promise<{ puzzle: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const puzzle = breakPuzzleById((await params).puzzle);
  return puzzle ? { title: `Break it: ${puzzle.title}`, description: puzzle.goal } : {};
}

export default async function PuzzlePage({ params }: Props) {
  const puzzle = breakPuzzleById((await params).puzzle);
  if (!puzzle) notFound();
  const place = puzzlePlaceOf(puzzle.id);
  const lesson = lessonBySlug(puzzle.lesson);
  return (
    <PuzzleFrame place={place} title={puzzle.title} task={{ story: puzzle.story, goal: puzzle.goal }}>
      <PuzzlePlay
        key={puzzle.id}
        puzzle={puzzle}
        par={pars[puzzle.id] ?? null}
        place={place}
        takeaway={puzzleCards[puzzle.id]?.[1].replace(/^No\. /, '') ?? ''}
        lesson={lesson ? { href: `/lessons/${lesson.slug}`, title: lesson.title } : null}
      />
    </PuzzleFrame>
  );
}
