// The home page of a learner with a plan: what to do tonight, how long it takes, and one button.
import Link from 'next/link';
import { EveningPosts } from '#components/plan/evening-posts.tsx';
import { EveningSteps } from '#components/plan/evening-steps.tsx';
import { LeftOut } from '#components/plan/left-out.tsx';
import { StartButton } from '#components/plan/start-button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { daysLeft, type Names, postsOf } from '#lib/plan/posts.ts';
import { minutesLeft, type ShownEvening } from '#lib/plan/shown.ts';
import type { Plan, Settings } from '#lib/plan/types.ts';

type TonightProps = {
  readonly settings: Settings & { readonly kept: readonly string[] };
  readonly plan: Plan;
  readonly evening: ShownEvening;
  readonly begun: boolean;
  readonly names: Names;
  readonly start: () => Promise<void>;
};

const hasLeftOut = ({ leftOut }: Plan) => leftOut.lessons.length + leftOut.questions.length + leftOut.cards > 0;

/** Interviews are over by six in the evening. The learner's day ends ten hours later. */
const isEvening = ({ ends }: ShownEvening) => ends - Date.now() < 10 * 3_600_000;

/** How long until the interview, and whether everything fits. */
function Lead({ settings: { interview }, plan, evening }: TonightProps) {
  const { date } = evening;
  if (interview === null) {
    return (
      <p>
        No interview date yet. <Link href="/plan">Change the plan</Link>
      </p>
    );
  }
  if (interview < date || (interview === date && isEvening(evening))) {
    return (
      <p>
        How did it go? <Link href="/plan">Set a new date</Link>
      </p>
    );
  }
  if (interview === date) return <p>Your interview is today.</p>;
  return (
    <p>
      {daysLeft(date, interview)} to your interview.{' '}
      <strong className="font-medium text-ink">{hasLeftOut(plan) ? 'Not everything fits.' : 'On track.'}</strong>
    </p>
  );
}

export function Tonight(props: TonightProps) {
  const { settings, plan, evening, begun, names, start } = props;
  const { interview, level } = settings;
  const isToday = interview === evening.date && !isEvening(evening);
  const left = minutesLeft(evening);
  const cards = evening.steps.find(({ kind }) => kind === 'cards');
  const isOnlyCards = evening.steps.every(({ kind }) => kind === 'cards');
  const title =
    isToday && cards && isOnlyCards
      ? `${cards.title}, then go`
      : `Tonight, ${left} ${left === 1 ? 'minute' : 'minutes'}`;
  return (
    <>
      <PageHeader title={title}>
        <Lead {...props} />
      </PageHeader>
      <EveningSteps steps={evening.steps} />
      <StartButton
        evening={evening}
        level={level}
        words={begun ? `Continue, ${left} min left` : 'Start'}
        start={start}
      />
      <LeftOut leftOut={plan.leftOut} names={names} hasKept={settings.kept.length > 0} />
      {interview !== null && interview > evening.date && (
        <EveningPosts posts={postsOf(plan, evening.date, names)} interview={interview} change />
      )}
    </>
  );
}
