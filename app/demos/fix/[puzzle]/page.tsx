// One system to repair. The build searches for the cheapest repair.
import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import { RepairPlay } from '#components/puzzles/repair-play.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { repairPuzzleById, repairPuzzles } from '#content/puzzles/index.ts';
import { propertyById } from '#lib/lock/index.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { bestRepair } from '#lib/puzzles/repair-judgement.ts';

type Props = { params: Promise<{ puzzle: string }> };

export const dynamicParams = false;

export function generateStaticParams() {
  return repairPuzzles.map(({ id }) => ({ puzzle: id }));
}

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const puzzle = repairPuzzleById((await params).puzzle);
  return puzzle ? { title: `Fix it: ${puzzle.title}`, description: puzzle.story } : {};
}

export default async function RepairPage({ params }: Props) {
  const puzzle = repairPuzzleById((await params).puzzle);
  const best = puzzle && bestRepair(puzzle);
  if (!puzzle || !best) notFound();
  const place = repairPuzzles.indexOf(puzzle);
  const next = repairPuzzles[place + 1];
  const lesson = lessonBySlug(puzzle.lesson);
  return (
    <article className="page page-wide">
      <PageHeader
        eyebrow={
          <>
            <Link href="/demos/fix" className="text-muted hover:text-ink">
              Fix it
            </Link>
            , {place + 1} of {repairPuzzles.length}
          </>
        }
        title={puzzle.title}
      >
        <p>{puzzle.story}</p>
        <p className="mt-2 text-ink">
          <span className="font-semibold">Your fix must guarantee:</span>{' '}
          {puzzle.promises.map((promise) => propertyById(promise)?.title).join(' ')} A client must also be able to
          finish.
        </p>
      </PageHeader>
      <RepairPlay
        key={puzzle.id}
        puzzle={puzzle}
        best={best.cost.total}
        next={next ? { href: `/demos/fix/${next.id}`, title: next.title } : null}
      />
      {lesson && (
        <p className="mt-8">
          Related lesson: <Link href={`/lessons/${lesson.slug}`}>{lesson.title}</Link>.
        </p>
      )}
    </article>
  );
}
