import type { Metadata } from 'next';
import Link from 'next/link';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { SignUpForm } from '#components/account/sign-up-form.tsx';
import { LinkRow } from '#components/ui/list/rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { isSignUpOpen } from '#lib/node/server/account/account.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { createAccount } from './actions.ts';

export const metadata: Metadata = { title: 'Create an account' };
export const dynamic = 'force-dynamic';

function Open({ hasGuest }: { hasGuest: boolean }): ReactNode {
  return (
    <>
      <PageHeader title="Create an account">
        <p>An account carries your progress from one device to another. No e-mail will be sent.</p>
      </PageHeader>
      <SignUpForm create={createAccount} hasGuest={hasGuest} />
    </>
  );
}

function Closed(): ReactNode {
  return (
    <PageHeader title="Sign-up is closed">
      <p>
        You can still <Link href="/">study in this browser</Link> without an account.
      </p>
    </PageHeader>
  );
}

export default async function SignUpPage(): Promise<ReactNode> {
  const who = await viewer();
  if (who && !who.guest) redirect('/account');
  return (
    <article className="page page-form">
      {isSignUpOpen() ? <Open hasGuest={who !== null} /> : <Closed />}
      <div className="mt-6 border-t border-line">
        <LinkRow href="/sign-in" note="If you have an account">
          Sign in
        </LinkRow>
      </div>
    </article>
  );
}
