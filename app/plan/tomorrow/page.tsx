// “My interview is tomorrow”: the steps of each length of sitting, and one button that begins the chosen one.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { NewDay } from '#components/plan/new-day.tsx';
import { SittingForm } from '#components/plan/sitting-form.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { addDays } from '#lib/day.ts';
import { isUnderWay } from '#lib/node/server/plan/plan.ts';
import { offeredSittings } from '#lib/node/server/plan/tonight.ts';
import { readSettings } from '#lib/node/server/request/reads.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { shortDate } from '#lib/plan/posts.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { startSitting } from '../actions.ts';

export const metadata: Metadata = {
  title: 'My interview is tomorrow',
  description: 'The most asked parts of distributed locks, in one sitting of 30, 60 or 120 minutes.',
};
export const dynamic = 'force-dynamic';

export default async function TomorrowPage(): Promise<ReactNode> {
  const who = await viewer();
  const now = Date.now();
  const day = await learnerDay(now);
  const settings = who && (await readSettings(who.id));
  const replaced = isUnderWay(settings, day.date) ? settings?.interview : null;
  return (
    <article className="page page-wide">
      <NewDay today={day} />
      <PageHeader title="My interview is tomorrow">
        <p>
          One sitting, with what interviewers ask most. It skips what you have done.
          {replaced && replaced !== addDays(day.date, 1) && ` It replaces your plan for ${shortDate(replaced)}.`}
        </p>
      </PageHeader>
      <SittingForm
        key={day.date}
        sittings={await offeredSittings(who?.id ?? visitorId, now, day)}
        level={settings?.level ?? null}
        start={startSitting}
      />
    </article>
  );
}
