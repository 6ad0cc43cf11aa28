import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { AccountForm } from '#components/account/account-form.tsx';
import { emailField, newPasswordField } from '#components/account/form-fields.ts';
import { LinkRow } from '#components/ui/list/rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { accountOfToken, sendsMail } from '#lib/node/server/account/reset.ts';
import type { Query } from '#lib/query.ts';
import { askForLink, resetPassword } from './actions.ts';

export const metadata: Metadata = { title: 'New password' };
export const dynamic = 'force-dynamic';

function Choose({ token, email }: { token: string; email: string }): ReactNode {
  return (
    <>
      <PageHeader title="Choose a new password">
        <p className="wrap-anywhere">For {email}</p>
      </PageHeader>
      <AccountForm action={resetPassword} fields={[newPasswordField]} button="Save password">
        <input type="hidden" name="token" value={token} />
        <input hidden readOnly autoComplete="username" value={email} />
      </AccountForm>
    </>
  );
}

function Ask({ title }: { title: string }): ReactNode {
  if (!sendsMail()) {
    return (
      <>
        <PageHeader title={title}>
          <p>This site sends no mail. Ask its operator for a link.</p>
        </PageHeader>
        <p>
          Is that you? <Link href="/manual/running#accounts">Make the link with one command</Link>.
        </p>
      </>
    );
  }
  return (
    <>
      <PageHeader title={title} />
      <AccountForm action={askForLink} fields={[emailField]} button="Send me a link" />
    </>
  );
}

function Sent(): ReactNode {
  return (
    <PageHeader title="Check your mail">
      <p role="status">If that e-mail has an account, a link is on its way. It works for an hour.</p>
    </PageHeader>
  );
}

export default async function ResetPage({ searchParams }: { searchParams: Promise<Query> }): Promise<ReactNode> {
  const query = await searchParams;
  const token = String(query.token ?? '');
  const account = token ? await accountOfToken(token, Date.now()) : null;
  const ask = query.sent ? <Sent /> : <Ask title={token ? 'This link no longer works' : 'Forgot your password?'} />;
  return (
    <article className="page page-form">
      {account ? <Choose token={token} email={account.email} /> : ask}
      <div className="mt-6 border-t border-line">
        <LinkRow href="/sign-in">Back to sign-in</LinkRow>
      </div>
    </article>
  );
}
