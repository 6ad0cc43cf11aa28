// The mixed quiz. Without a round in the address it asks how many questions and how deep. The address of a round has
// all its settings, so a reload, another day or another reader gets the same questions.
import type { Metadata } from 'next';
import Link from 'next/link';
import { redirect } from 'next/navigation';
import { QuizStart } from '#components/quiz/quiz-start.tsx';
import { Round } from '#components/quiz/round.tsx';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allLessons } from '#lib/node/course/lessons.ts';
import { firstLessons, questionsOf, roundOf } from '#lib/node/course/quiz/round.ts';
import { readSlugs } from '#lib/node/server/progress/progress.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import type { Query } from '#lib/query.ts';
import { counts, fromAddress, maxRoundSeed, type RoundAddress, toAddress } from '#lib/quiz/address.ts';

export const metadata: Metadata = {
  title: 'Quiz',
  description: 'A mixed quiz on what you have read.',
};

type Props = { searchParams: Promise<Query> };

/** The lessons that this viewer has read, without those that the course no longer has. */
async function readByViewer(): Promise<readonly string[]> {
  const who = await viewer();
  const read = who ? await readSlugs(who.id) : [];
  return allLessons()
    .map(({ slug }) => slug)
    .filter((slug) => read.includes(slug));
}

export default async function QuizPage({ searchParams }: Props) {
  const who = await viewer();
  const asked = fromAddress(await searchParams, who ? await findDepth(who.id) : undefined);
  if (asked.kind !== 'round') return <Start trouble={asked.kind === 'bad' ? asked.why : null} />;
  const { round } = asked;
  if (round.seed === null || (round.of === null && round.only === null)) redirect(toAddress(await made(round)));
  const questions = await roundOf({ ...round, seed: round.seed });
  if (questions.length === 0) {
    return (
      <Start trouble="These lessons have no questions at this level, or the questions in the link do not exist." />
    );
  }
  return (
    <article className="page">
      <PageHeader eyebrow={<Link href="/quiz">Quiz settings</Link>} title="Quiz" />
      <noscript>
        <p className="mb-6">
          The mixed quiz needs JavaScript to check your answers. You can read the questions at the end of each lesson.
        </p>
      </noscript>
      <Round
        key={toAddress(round)}
        questions={questions}
        clock={round.clock}
        depth={round.depth}
        another={toAddress({
          ...round,
          seed: null,
          of: round.only ? null : round.of,
          only: null,
          count: Math.max(round.count, counts[0]),
        })}
      />
    </article>
  );
}

/** Fills in the settings that the address leaves open. */
async function made(round: RoundAddress): Promise<RoundAddress> {
  const seed = round.seed ?? Math.floor(Math.random() * (maxRoundSeed + 1));
  if (round.of !== null || round.only !== null) return { ...round, seed };
  const read = await readByViewer();
  const of = read.length === allLessons().length ? 'all' : read.length > 0 ? read : firstLessons();
  return { ...round, seed, of };
}

async function Start({ trouble }: { trouble: string | null }) {
  const read = await readByViewer();
  const of = read.length > 0 ? read : firstLessons();
  const titles = allLessons().flatMap(({ slug, title }) => (of.includes(slug) ? [{ slug, title }] : []));
  return (
    <article className="page">
      <PageHeader title="Quiz">
        <p>
          A mixed quiz on what you have read. The topics come in any order, as in an interview. With each answer, you
          say how sure you are.
        </p>
      </PageHeader>
      {trouble && (
        <p role="alert" className="mb-6 border-y border-line py-3">
          {trouble} Start a new round below.
        </p>
      )}
      <QuizStart hasRead={read.length > 0} lessons={titles} available={questionsOf(of).length} counts={counts} />
      <PlaceLinks here="/quiz" />
    </article>
  );
}
