// The whole plan as a list: the evenings that are done, tonight, and those to come.
import type { Metadata } from 'next';
import Link from 'next/link';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { CalendarLink } from '#components/plan/calendar-link.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { OfferForm } from '#components/plan/offer-form.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { isUnderWay } from '#lib/node/server/plan/plan.ts';
import { loadTonight, morningLessonsOf, wholePlan } from '#lib/node/server/plan/tonight.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import {
  capitalised,
  doneInWords,
  eveningsOf,
  morningInWords,
  type Names,
  shortDate,
  stepInWords,
} from '#lib/plan/posts.ts';
import type { Evening, Step } from '#lib/plan/types.ts';
import { acceptOffer } from '../actions.ts';

export const metadata: Metadata = { title: 'The whole plan', description: 'Every evening until your interview.' };
export const dynamic = 'force-dynamic';

const row = 'grid grid-cols-[6.5rem_1fr] gap-x-3 border-t border-line py-3 text-[0.9375rem]';

/** More evenings than this would be over five screens of a phone. */
const maxOpen = 14;

function Steps({ steps, names }: { steps: readonly Step[]; names: Names }): ReactNode {
  return (
    <ul>
      {steps.map((step, at) => (
        <li key={at} className="flex justify-between gap-3">
          {capitalised(stepInWords(step, names))}
          <span className="text-muted tabular-nums">
            {step.minutes}
            <span className="sr-only"> min</span>
          </span>
        </li>
      ))}
      {steps.length === 0 && <li className="text-muted">Free</li>}
    </ul>
  );
}

type EveningsProps = { evenings: readonly Evening[]; today: string; names: Names; areDone?: boolean };

function Evenings({ evenings, today, names, areDone = false }: EveningsProps): ReactNode {
  return (
    <ol>
      {evenings.map(({ date, steps }) => (
        <li key={date} className={`${row} ${areDone ? 'text-muted' : ''}`}>
          <h2 className={date === today ? 'font-[600]' : ''}>
            {date === today ? 'Tonight' : shortDate(date)}
            <span className="block text-sm font-normal text-muted">
              {areDone ? <span className="text-held">✓ Done</span> : `${minutesOf(steps)} min`}
            </span>
          </h2>
          <Steps steps={steps} names={names} />
        </li>
      ))}
    </ol>
  );
}

export default async function EveningsPage(): Promise<ReactNode> {
  const who = await viewer();
  const now = Date.now();
  const day = await learnerDay(now);
  const settings = who && (await findSettings(who.id));
  if (!who || !settings || !isUnderWay(settings, day.date)) redirect('/plan');
  const tonight = await loadTonight(who.id, now, day);
  const { finished, coming, leftOut } = await wholePlan(who.id, settings, tonight);
  const names = namesOfCourse();
  const later = coming.slice(maxOpen);
  return (
    <article className="page">
      <NewDay today={day} />
      <PageHeader title="The whole plan">
        <p>
          {doneInWords(finished.length, coming.length, settings.startedOn, settings.interview!)}. The plan adjusts to
          what you do.
        </p>
      </PageHeader>
      {finished.length > 0 && (
        <Fold heading={<h2>Done</h2>} note={eveningsOf(finished.length)}>
          <Evenings evenings={finished} today={day.date} names={names} areDone />
        </Fold>
      )}
      <Evenings evenings={coming.slice(0, maxOpen)} today={day.date} names={names} />
      {later.length > 0 && (
        <Fold heading={<h2>Later</h2>} note={eveningsOf(later.length)}>
          <Evenings evenings={later} today={day.date} names={names} />
        </Fold>
      )}
      <div className={`${row} border-b`}>
        <h2 className="font-[600]">{shortDate(settings.interview!)}</h2>
        <p>{`${capitalised(morningInWords(morningLessonsOf(tonight), names))} and your cheat sheet. Then the interview`}</p>
      </div>
      {!tonight.plan.isSitting && (
        <OfferForm
          leftOut={leftOut}
          offer={tonight.findOffer()}
          names={names}
          isLast={coming.length === 1}
          maxNamed={Number.POSITIVE_INFINITY}
          accept={acceptOffer}
        />
      )}
      <p className="mt-6 flex flex-wrap items-center gap-3">
        <Link href="/" className={buttonClass('primary')}>
          Back to tonight
        </Link>
        <CalendarLink />
        <Link href="/plan" className={buttonClass('plain')}>
          Change the plan
        </Link>
      </p>
    </article>
  );
}
