import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { BackToAccount } from '#components/account/back-to-account.tsx';
import { DeleteForm } from '#components/account/delete-form.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { viewer } from '#lib/node/server/session/viewer.ts';
import type { Query } from '#lib/query.ts';
import { deleteAccount } from '../actions.ts';

export const metadata: Metadata = { title: 'Delete your data' };
export const dynamic = 'force-dynamic';

export default async function DeletePage({ searchParams }: { searchParams: Promise<Query> }): Promise<ReactNode> {
  const [who, { done }] = await Promise.all([viewer(), searchParams]);
  // After an account's deletion, the guest whom it had declined is back.
  if (!who || (done && who.guest)) {
    return (
      <article className="page page-form">
        <PageHeader title={done ? 'Your data is deleted' : 'Nothing is saved for this browser'} />
        <p>
          <Link href="/">Go to the home page</Link> or <Link href="/sign-in">sign in</Link>.
        </p>
      </article>
    );
  }
  return (
    <article className="page page-form">
      <PageHeader eyebrow={<BackToAccount />} title={who.guest ? 'Delete your data' : 'Delete your account'}>
        <p>
          Your cards, notes, answers, code and plan go too. You cannot undo this, so{' '}
          <Link href="/review/export">export</Link> first.
        </p>
      </PageHeader>
      <DeleteForm remove={deleteAccount} viewerId={who.id} hasPassword={who.email !== null} />
    </article>
  );
}
