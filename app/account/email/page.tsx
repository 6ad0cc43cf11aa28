import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { AccountForm } from '#components/account/account-form.tsx';
import { BackToAccount } from '#components/account/back-to-account.tsx';
import { currentPasswordField, emailField } from '#components/account/form-fields.ts';
import { PageHeader } from '#components/ui/page-header.tsx';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { saveEmail } from '../actions.ts';

export const metadata: Metadata = { title: 'Change your e-mail' };
export const dynamic = 'force-dynamic';

export default async function EmailPage(): Promise<ReactNode> {
  const who = await viewer();
  if (!who?.email) redirect('/account');
  return (
    <article className="page page-form">
      <PageHeader eyebrow={<BackToAccount />} title="Change your e-mail">
        <p className="wrap-anywhere">Now: {who.email}</p>
      </PageHeader>
      <AccountForm
        action={saveEmail}
        fields={[{ ...emailField, label: 'New e-mail' }, currentPasswordField]}
        button="Change e-mail"
      />
    </article>
  );
}
