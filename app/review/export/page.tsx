import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { DeckTools } from '#components/cards/deck/deck-links.tsx';
import { DownloadLink } from '#components/cards/import/download-link.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { cardsOf } from '#lib/cards/card.ts';
import { countExportedCards } from '#lib/node/server/export/count.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';

export const metadata: Metadata = { title: 'Export', description: 'Your deck for Anki, and all your data as JSON.' };
export const dynamic = 'force-dynamic';

export default async function ExportPage(): Promise<ReactNode> {
  const who = await viewer();
  return (
    <article className="page page-left">
      <DeckTools current="/review/export" />
      <PageHeader title="Export" />
      {who ? (
        <>
          <Section title="For Anki">
            <DeckDownload userId={who.id} />
          </Section>
          <Section title="All your data">
            <p>Your plan, lessons, answers, notes and cards, in one file.</p>
            <DownloadLink href="/api/export/data.json" variant="quiet">
              Download data (.json)
            </DownloadLink>
            <p>To move to another Fencepost site, import this file on its sign-in or account page.</p>
          </Section>
        </>
      ) : (
        <p>
          Nothing to export yet. <Link href="/lessons">Read a lesson</Link>, <Link href="/sign-in">sign in</Link> or{' '}
          <Link href="/review/import">import a file</Link>.
        </p>
      )}
    </article>
  );
}

function Section({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <section className="mb-8">
      <ListHead>{title}</ListHead>
      <div className="mt-3">{children}</div>
    </section>
  );
}

async function DeckDownload({ userId }: { userId: string }): Promise<ReactNode> {
  const length = await countExportedCards(userId);
  if (length === 0) {
    return (
      <p>
        Your deck is empty. <Link href="/lessons">Read a lesson</Link> to fill it.
      </p>
    );
  }
  return (
    <>
      <p>{cardsOf(length)}, with due dates, history and notes.</p>
      <DownloadLink href="/api/export/deck.apkg" variant="primary">
        Download deck (.apkg)
      </DownloadLink>
      <ol className="list-decimal space-y-1 pl-5">
        <li>Open the file in Anki.</li>
        <li>Turn on “Import any learning progress” and “Import any deck presets”.</li>
        <li>For intervals like ours, turn on FSRS in the deck’s options.</li>
      </ol>
      <p className="mt-3 text-sm text-muted">
        Cards that are already in Anki keep their dates there. Those that came from Anki keep their text too.
      </p>
    </>
  );
}
