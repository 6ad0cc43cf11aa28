// The end of an evening: the fence, the answer to say, and tomorrow's question.

import type { ReactNode } from 'react';
import { EndStaleEvening } from '#components/plan/evening-bar.tsx';
import { EveningPosts } from '#components/plan/evening-posts.tsx';
import { StartButton } from '#components/plan/start-button.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { addDays } from '#lib/day.ts';
import { capitalised, morningInWords, type Names, type Post, postOf, purposeOf } from '#lib/plan/posts.ts';
import { isOneSitting } from '#lib/plan/settings.ts';
import { minutesLeft, type ShownEvening } from '#lib/plan/shown.ts';
import type { Evening, PlanSettings } from '#lib/plan/types.ts';
import type { EveningEnding } from '#lib/practice/sheet/evening-ending.ts';
import { BesideFence } from './beside-fence.tsx';
import { EveningResult, largeWords, Part } from './evening-result.tsx';
import { PlanLinks } from './plan-links.tsx';

function Tomorrow({ tomorrow, post }: { tomorrow: EveningEnding['tomorrow']; post: Post }): ReactNode {
  if (!tomorrow || tomorrow.isSame) {
    const words = tomorrow ? 'The same question. This time you answer it in full' : capitalised(purposeOf(post));
    return (
      <Part title="Tomorrow">
        <p>{words}.</p>
      </Part>
    );
  }
  return (
    <Part title="Tomorrow’s question">
      <p className={largeWords}>{tomorrow.question}</p>
    </Part>
  );
}

export function Done({
  settings,
  more,
  finished,
  coming,
  evening,
  morningLessons,
  ending,
  names,
  start,
  calendar,
  fence,
  summary,
}: {
  settings: PlanSettings & { readonly startedOn: string };
  /** More steps for tonight, if there are any. */
  more: ShownEvening | null;
  finished: readonly Evening[];
  coming: readonly Evening[];
  evening: ShownEvening;
  morningLessons: readonly string[];
  ending: EveningEnding;
  names: Names;
  start: () => Promise<void>;
  calendar: ReactNode;
  fence: ReactNode;
  /** On the last evening: what the learner can do. */
  summary: ReactNode;
}) {
  const { startedOn, interview, level } = settings;
  const today = evening.date;
  const next = addDays(today, 1);
  const posts = coming.filter(({ date }) => date > today).map((one) => postOf(one, names));
  const hasDate = interview !== null && interview > today;
  const header = (
    <PageHeader title="Done for tonight">
      {next === interview && (
        <p>
          Your interview is tomorrow. The morning has {morningInWords(morningLessons, names)} and your{' '}
          <Anchor href="/cheat-sheet">cheat sheet</Anchor>.
        </p>
      )}
    </PageHeader>
  );
  return (
    <BesideFence above={header} fence={fence}>
      {summary}
      <div className="max-w-[46rem]">
        {ending.results.map((result) => (
          <EveningResult key={result.question} {...result} />
        ))}
      </div>
      {posts[0] && <Tomorrow tomorrow={ending.tomorrow} post={posts[0]} />}
      {hasDate && next !== interview && <div className="mt-6">{calendar}</div>}
      <EndStaleEvening />
      {more && (
        <StartButton
          look="plain"
          round="next"
          evening={more}
          level={level}
          words={`Do more, ${minutesLeft(more)} min`}
          start={start}
        />
      )}
      <PlanLinks hasEvenings={hasDate && !isOneSitting(settings)} isLate={isOneSitting(settings)} />
      {hasDate && !isOneSitting(settings) && (
        <EveningPosts
          posts={[...finished.map((one) => postOf(one, names, true)), ...posts]}
          startedOn={startedOn}
          interview={interview}
          change
        />
      )}
    </BesideFence>
  );
}
