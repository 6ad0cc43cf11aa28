import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { DeckTools } from '#components/cards/deck/deck-links.tsx';
import { DownloadLink } from '#components/cards/import/download-link.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { cardsOf } from '#lib/cards/card.ts';
import { countExportedCards } from '#lib/node/server/export/count.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';

export const metadata: Metadata = { title: 'Export', description: 'Your cards for Anki, and all your data as JSON.' };
export const dynamic = 'force-dynamic';

export default async function ExportPage(): Promise<ReactNode> {
  const who = await viewer();
  return (
    <article className="page page-left">
      <DeckTools current="/review/export" />
      <PageHeader title="Export">
        <p>Take your cards to Anki, or keep a copy of everything.</p>
      </PageHeader>
      {who ? (
        <>
          <Section title="Your cards, for Anki">
            <DeckDownload userId={who.id} />
          </Section>
          <Section title="All your data">
            <p>Your plan, what you have read, and your answers, notes and cards, in one file.</p>
            <DownloadLink href="/api/export/data.json" variant="quiet">
              Download data (.json)
            </DownloadLink>
            <p className="text-sm text-muted">
              To move to another Fencepost site, import this file on its sign-in or account page.
            </p>
          </Section>
        </>
      ) : (
        <p>
          Nothing to export yet. <Link href="/lessons">Read a chapter</Link>, <Link href="/sign-in">sign in</Link> or{' '}
          <Link href="/review/import">import a file</Link>.
        </p>
      )}
    </article>
  );
}

function Section({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <section className="raised-sheet mb-5">
      <h2 className="mb-1 font-serif text-xl font-[620]">{title}</h2>
      {children}
    </section>
  );
}

async function DeckDownload({ userId }: { userId: string }): Promise<ReactNode> {
  const length = await countExportedCards(userId);
  if (length === 0) {
    return (
      <p>
        You have no cards yet. <Link href="/lessons">Read a chapter</Link> to get some.
      </p>
    );
  }
  return (
    <>
      <p>{cardsOf(length)}, with due dates, history and notes.</p>
      <DownloadLink href="/api/export/deck.apkg" variant="primary">
        Download Anki deck (.apkg)
      </DownloadLink>
      <h3 className="border-t border-line pt-3 text-sm font-[600]">Then, in Anki</h3>
      <ol className="mt-1 list-decimal space-y-1 pl-5 text-[0.9375rem] marker:text-muted">
        <li>Open the file.</li>
        <li>Turn on “Import any learning progress” and “Import any deck presets”.</li>
        <li>To keep the same schedule, turn on FSRS in the deck’s options.</li>
      </ol>
      <p className="mt-3 text-sm text-muted">
        Cards that are already in Anki keep their dates there. Those that came from Anki keep their text too.
      </p>
    </>
  );
}
