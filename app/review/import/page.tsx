import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { DeckTools } from '#components/cards/deck/deck-links.tsx';
import { Importer } from '#components/cards/import/importer.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';

export const metadata: Metadata = {
  title: 'Import',
  description: 'Import cards from Anki, a spreadsheet or notes, or your progress from another Fencepost site.',
};

export default function ImportPage(): ReactNode {
  return (
    <article className="page page-left">
      <DeckTools current="/review/import" />
      <PageHeader title="Import">
        <p>
          Cards from Anki, a spreadsheet or notes, or your progress from another Fencepost site. You see a preview
          first.
        </p>
      </PageHeader>
      <Importer />
      <noscript>Importing needs JavaScript.</noscript>
    </article>
  );
}
