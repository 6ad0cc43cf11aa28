import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { NotFoundPage } from '#components/shell/not-found-page.tsx';
import { env } from '#lib/node/settings/schema.ts';
import { notThisSite } from '#lib/sync/this-site.ts';

export const metadata: Metadata = { title: 'Not saved', robots: { index: false } };
export const dynamic = 'force-dynamic';

/** The front of the server answers with this page if it refuses a form that was sent without scripts. */
export default function NotSavedPage(): ReactNode {
  return <NotFoundPage title="Not saved">{notThisSite(new URL(env().NEXTAUTH_URL).origin)}</NotFoundPage>;
}
