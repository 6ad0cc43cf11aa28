import type { Metadata } from 'next';
import Link from 'next/link';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { SignOutButton } from '#components/account/sign-out-button.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { LinkRow, ListHead } from '#components/ui/list/rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { counted } from '#lib/in-words.ts';
import { isSignUpOpen } from '#lib/node/server/account/account.ts';
import { type AccountTotals, loadCounts } from '#lib/node/server/progress/progress.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { settingsInWords } from '#lib/plan/posts.ts';
import type { Query } from '#lib/query.ts';

export const metadata: Metadata = { title: 'Account' };
export const dynamic = 'force-dynamic';

function newsIn(query: Query): string | null {
  if (query.new !== undefined) return 'Your account is ready. Sign in on any other device to continue there.';
  if (query.changed === 'password') return 'Your password is changed. Your other devices are signed out.';
  return query.changed === 'email' ? 'Your e-mail is changed. Use it the next time you sign in.' : null;
}

function WaysIn(): ReactNode {
  const isOpen = isSignUpOpen();
  return (
    <p className="mb-8 flex flex-wrap gap-2.5 max-sm:*:grow">
      {isOpen && (
        <Link href="/sign-up" className={buttonClass('primary')}>
          Create an account
        </Link>
      )}
      <Link href="/sign-in" className={buttonClass(isOpen ? 'quiet' : 'primary')}>
        Sign in
      </Link>
    </p>
  );
}

function workInWords({ read, answered, attempts }: AccountTotals): string {
  const counts = Object.entries({ page: read, 'quiz question': answered, answer: attempts });
  const parts = counts.filter(([, count]) => count > 0);
  return parts.map(([thing, count]) => counted(count, thing) + (thing === 'page' ? ' read' : '')).join(', ');
}

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <section className="mb-8">
      <ListHead>{title}</ListHead>
      {children}
    </section>
  );
}

export default async function AccountPage({ searchParams }: { searchParams: Promise<Query> }) {
  const who = await viewer();
  if (!who) redirect('/sign-in');
  const today = await learnerDay(Date.now());
  const [totals, settings] = await Promise.all([loadCounts(who.id, today), findSettings(who.id)]);
  const news = newsIn(await searchParams);
  return (
    <article className="page">
      <PageHeader title="Account">
        {who.guest ? (
          <p>You are here as a guest. An account keeps your progress if this browser loses it.</p>
        ) : (
          news && <p role="status">{news}</p>
        )}
      </PageHeader>
      {who.guest && <WaysIn />}
      {!who.guest && (
        <Part title="Sign-in">
          <dl className="flex flex-wrap items-baseline justify-between gap-x-4 border-b border-line py-3">
            <dt className="text-muted">Signed in as</dt>
            <dd className="wrap-anywhere">{who.email ?? who.name}</dd>
          </dl>
          {who.email && (
            <>
              <LinkRow href="/account/password">Change password</LinkRow>
              <LinkRow href="/account/email">Change e-mail</LinkRow>
            </>
          )}
        </Part>
      )}
      <Part title="Your preparation">
        <LinkRow href="/plan" note={settings ? settingsInWords(settings) : 'For your interview'}>
          {settings ? 'Change your plan' : 'Plan my evenings'}
        </LinkRow>
        <LinkRow href="/review" note={totals.due > 0 ? `${totals.due} due` : 'Nothing is due'}>
          Cards
        </LinkRow>
        <LinkRow href="/progress" note={workInWords(totals)}>
          Progress
        </LinkRow>
      </Part>
      <Part title="Your data">
        <LinkRow href="/review/export">Export everything</LinkRow>
        <LinkRow href="/review/import">Import from another site</LinkRow>
        <LinkRow href="/account/delete">{who.guest ? 'Delete everything' : 'Delete account'}</LinkRow>
        {who.guest && (
          <Fold heading="Shared or lost device?" className="fold mt-0! border-0!">
            <SignOutButton isGuest />
          </Fold>
        )}
      </Part>
      {!who.guest && <SignOutButton />}
    </article>
  );
}
