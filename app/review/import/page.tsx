import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { BackToDeck } from '#components/cards/deck/deck-links.tsx';
import { Importer } from '#components/cards/import/importer.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';

export const metadata: Metadata = { title: 'Import cards', description: 'Import cards from Anki or a spreadsheet.' };

export default function ImportPage(): ReactNode {
  return (
    <article className="page">
      <PageHeader eyebrow={<BackToDeck />} title="Import cards">
        <p>From Anki or a spreadsheet. You see a preview first.</p>
      </PageHeader>
      <Importer />
      <noscript>Importing needs JavaScript.</noscript>
    </article>
  );
}
