import type { Metadata } from 'next';
import Link from 'next/link';
import { redirect } from 'next/navigation';
import { SignOutButton } from '#components/account/sign-out-button.tsx';
import { shortDate } from '#components/plan/posts.ts';
import { PageHeader } from '#components/ui/page-header.tsx';
import { settingsOf } from '#lib/node/server/plan.ts';
import { countsOf } from '#lib/node/server/progress.ts';
import { viewer } from '#lib/node/server/viewer.ts';
import { learnerDay } from '#lib/node/server/zone.ts';
import type { Settings } from '#lib/study/plan/types.ts';

export const metadata: Metadata = { title: 'Account' };
export const dynamic = 'force-dynamic';

export default async function AccountPage({ searchParams }: { searchParams: Promise<{ new?: string | string[] }> }) {
  const who = await viewer();
  if (!who || who.guest) redirect('/sign-in');
  const now = Date.now();
  const [state, settings] = await Promise.all([
    learnerDay(now).then((day) => countsOf(who.id, day)),
    settingsOf(who.id),
  ]);
  const isNew = (await searchParams).new !== undefined;
  return (
    <article className="page">
      <PageHeader title="Account">
        {isNew && <p role="status">Your account is ready. Sign in on any other device to continue there.</p>}
      </PageHeader>
      <dl className="mb-8 max-w-[42rem] border-t border-line [&>div]:grid [&>div]:gap-x-6 [&>div]:border-b [&>div]:border-line [&>div]:py-3 sm:[&>div]:grid-cols-[9rem_1fr] [&_dt]:text-muted">
        <div>
          <dt>Signed in as</dt>
          <dd>{who.email ?? who.name}</dd>
        </div>
        <div>
          <dt>Interview</dt>
          <dd>
            <PlanInWords settings={settings} /> <Link href="/plan">{settings ? 'Change' : 'Set a date'}</Link>
          </dd>
        </div>
        <div>
          <dt>Cards</dt>
          <dd>
            {state.inDeck} in your deck, {state.due} due. <Link href="/review">Review</Link>
          </dd>
        </div>
        <div>
          <dt>Lessons read</dt>
          <dd>{state.read}</dd>
        </div>
        <div>
          <dt>Quiz questions</dt>
          <dd>{state.answered} answered</dd>
        </div>
        <div>
          <dt>Practice</dt>
          <dd>
            {state.attempts} {state.attempts === 1 ? 'attempt' : 'attempts'} saved.{' '}
            <Link href="/practice">Practise</Link>
          </dd>
        </div>
        <div>
          <dt>Your data</dt>
          <dd>
            <Link href="/review/export">Export</Link> for Anki or as JSON
          </dd>
        </div>
      </dl>
      <SignOutButton />
    </article>
  );
}

function PlanInWords({ settings }: { settings: Settings | null }) {
  if (!settings) return null;
  const { interview, minutes, level } = settings;
  return `${interview ? shortDate(interview) : 'No date yet'}, ${minutes} minutes per evening, ${level} level.`;
}
