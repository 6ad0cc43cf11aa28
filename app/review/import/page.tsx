import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { Importer } from '#components/import/importer.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';

export const metadata: Metadata = { title: 'Import cards', description: 'Import cards from Anki or a spreadsheet.' };

const toDeck = (
  <Link
    href="/review/deck"
    prefetch={false}
    className="pointer-coarse:inline-flex pointer-coarse:min-h-11 pointer-coarse:items-center"
  >
    Your deck
  </Link>
);

export default function ImportPage(): ReactNode {
  return (
    <article className="page">
      <PageHeader eyebrow={toDeck} title="Import cards">
        <p>From Anki or a spreadsheet. You see a preview first.</p>
      </PageHeader>
      <Importer />
      <noscript>Importing needs JavaScript.</noscript>
    </article>
  );
}
