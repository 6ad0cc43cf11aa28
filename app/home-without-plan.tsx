// Home for a visitor, and for a learner who has no plan or has stopped it.
import type { ReactNode } from 'react';
import { ChapterPicture } from '#components/home/chapter-picture.tsx';
import { LinkRows } from '#components/home/link-rows.tsx';
import { SittingLink } from '#components/home/plan-links.tsx';
import { ContinueButton, Lead } from '#components/home/returning.tsx';
import { type ReturningParts, Welcome } from '#components/home/welcome.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { Fence } from '#components/progress/fence.tsx';
import { RefreshOnBack } from '#components/progress/refresh-on-back.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import type { LocalDay } from '#lib/day.ts';
import { firstMinuteProps } from '#lib/node/server/lessons/first-minute.ts';
import { loadMarks } from '#lib/node/server/progress/chapters.ts';
import { loadOpenWork } from '#lib/node/server/progress/open-work.ts';
import { loadOverview, type Overview } from '#lib/node/server/progress/overview.ts';
import { findStoppedAt, type StoredSettings } from '#lib/node/store/plans.ts';
import { afterPlan, continuationsOf } from '#lib/progress/continuations.ts';
import { isAnyBegun } from '#lib/progress/marks.ts';
import { nextChapterOf } from '#lib/progress/next-steps.ts';

export const VisitorHome = (): ReactNode => <Welcome {...firstMinuteProps()} returning={null} />;

/** Null until a chapter is begun, since an empty fence would only show how much there is to do. */
export async function loadFence(userId: string, overview: Overview, day: LocalDay): Promise<ReactNode> {
  const { chapters, readWords } = await loadMarks(userId, overview, day);
  const titles = overview.rows.map(({ title }) => title);
  return isAnyBegun(chapters) ? <Fence chapters={chapters} readWords={readWords} titles={titles} /> : null;
}

type Learner = {
  readonly userId: string;
  /** Of the plan that the learner has stopped. */
  readonly settings: StoredSettings | null;
  readonly now: number;
  readonly day: LocalDay;
  /** Says which lessons have changed. */
  readonly note: ReactNode;
};

async function loadParts({ userId, settings, now, day, note }: Learner): Promise<ReturningParts | null> {
  const overview = await loadOverview(userId, [], now, day);
  if (!overview.hasBegun && !settings) return null;
  const [work, fence] = await Promise.all([loadOpenWork(userId, overview, day), loadFence(userId, overview, day)]);
  const open = continuationsOf(work);
  const [main, ...others] = settings ? afterPlan(open, settings.outcome, (await findStoppedAt(userId)) ?? 0) : open;
  const chapter = nextChapterOf(overview) ?? overview.rows.at(-1)!;
  return {
    lead: <Lead {...main} />,
    button: <ContinueButton {...main} />,
    picture: fence && <ChapterPicture slug={chapter.id} />,
    isReading: main.href === `/lessons/${chapter.id}`,
    fence,
    rows: (
      <>
        <NewDay today={day} refreshesOnReturn />
        <RefreshOnBack renderedAt={now} />
        <LinkRows label="Also to continue" links={others} />
        <p className="flex flex-wrap gap-x-5 text-sm *:py-3 *:no-underline *:hover:underline sm:text-[0.9375rem]">
          {main.kind !== 'plan' && <Anchor href="/plan">Plan my evenings</Anchor>}
          <SittingLink />
        </p>
        {note}
      </>
    ),
  };
}

export async function HomeWithoutPlan(learner: Learner): Promise<ReactNode> {
  return <Welcome {...firstMinuteProps()} returning={await loadParts(learner)} />;
}
