// One system to repair.
import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import { PuzzleFrame } from '#components/puzzles/puzzle-frame.tsx';
import { RepairPlay } from '#components/puzzles/repair-play.tsx';
import { moreClass } from '#components/story/story-figure.tsx';
import { cheapestRepairs } from '#content/puzzles/best-results.ts';
import { repairPuzzleById } from '#content/puzzles/index.ts';
import { puzzlePlaceOf } from '#content/puzzles/list.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';

type Props = { params: Promise<{ puzzle: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const puzzle = repairPuzzleById((await params).puzzle);
  return puzzle ? { title: `Fix it: ${puzzle.title}`, description: puzzle.story } : {};
}

export default async function RepairPage({ params }: Props) {
  const puzzle = repairPuzzleById((await params).puzzle);
  const best = puzzle && cheapestRepairs[puzzle.id];
  if (!puzzle || !best) notFound();
  const place = puzzlePlaceOf(puzzle.id);
  const lesson = lessonBySlug(puzzle.lesson);
  return (
    <PuzzleFrame place={place} title={puzzle.title} task={{ story: puzzle.story, goal: puzzle.goal }}>
      <RepairPlay key={puzzle.id} puzzle={puzzle} place={place} best={best}>
        {lesson && (
          <Link href={`/lessons/${lesson.slug}`} className={moreClass}>
            Lesson: {lesson.title}
          </Link>
        )}
      </RepairPlay>
    </PuzzleFrame>
  );
}
