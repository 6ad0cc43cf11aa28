import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { SignInForm } from '#components/account/sign-in-form.tsx';
import { LinkRow } from '#components/ui/list/rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { isSignUpOpen } from '#lib/node/server/account/account.ts';
import { outsideProviders } from '#lib/node/server/account/oauth-options.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import type { Query } from '#lib/query.ts';

export const metadata: Metadata = { title: 'Sign in' };
export const dynamic = 'force-dynamic';

export default async function SignInPage({ searchParams }: { searchParams: Promise<Query> }) {
  const who = await viewer();
  const { error, changed } = await searchParams;
  // The password may have been reset for another account than the one that is signed in.
  if (who && !who.guest && !changed) redirect('/account');
  return (
    <article className="page page-form">
      <PageHeader title="Sign in">
        {changed && <p role="status">Your password is changed.</p>}
        <p>Sign in to get your progress on this device. Everything also works without an account.</p>
      </PageHeader>
      <SignInForm
        providers={outsideProviders()}
        error={typeof error === 'string' ? error : null}
        hasGuest={who?.guest === true}
      />
      <div className="mt-2 border-t border-line">
        {isSignUpOpen() && (
          <LinkRow href="/sign-up" note="If you have none">
            Create an account
          </LinkRow>
        )}
        <LinkRow href="/reset-password">Forgot your password?</LinkRow>
        <LinkRow href="/review/import" note="From another site">
          Import your progress
        </LinkRow>
      </div>
    </article>
  );
}
