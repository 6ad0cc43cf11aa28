// The exercises in code. Static; the browser adds the viewer's results.
import type { Metadata } from 'next';
import { ExerciseList } from '#components/code/exercise/exercise-list.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { exercises } from '#content/exercises/index.ts';

export const metadata: Metadata = {
  title: 'Find the bug in this lock',
  description: 'Review real lock code, see the run that breaks it, and mend it.',
};

export default function CodePage() {
  return (
    <article className="page">
      <PageHeader eyebrow={<Anchor href="/practice">Practice</Anchor>} title="Find the bug in this lock">
        <p>Pick the wrong line, see the code attacked, and mend it. Some programs are right.</p>
      </PageHeader>
      <ExerciseList exercises={exercises.map(({ id, title }) => ({ id, title }))} />
      <p className="mt-4 text-muted">
        Have a lock at work?{' '}
        <Anchor href="/practice/code/own" className="inline-flex min-h-11 items-center">
          Attack your own code
        </Anchor>
      </p>
    </article>
  );
}
