import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { AccountForm } from '#components/account/account-form.tsx';
import { BackToAccount } from '#components/account/back-to-account.tsx';
import { currentPasswordField, newPasswordField } from '#components/account/form-fields.ts';
import { PageHeader } from '#components/ui/page-header.tsx';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { savePassword } from '../actions.ts';

export const metadata: Metadata = { title: 'Change your password' };
export const dynamic = 'force-dynamic';

export default async function PasswordPage(): Promise<ReactNode> {
  const who = await viewer();
  if (!who?.email) redirect('/account');
  return (
    <article className="page page-form">
      <PageHeader eyebrow={<BackToAccount />} title="Change your password">
        <p>Your other devices will be signed out.</p>
      </PageHeader>
      <AccountForm action={savePassword} fields={[currentPasswordField, newPasswordField]} button="Change password">
        {/* Tells a password manager which entry to update. */}
        <input hidden readOnly autoComplete="username" value={who.email} />
      </AccountForm>
    </article>
  );
}
