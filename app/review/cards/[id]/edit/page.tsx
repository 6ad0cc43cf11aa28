import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import type { ReactNode } from 'react';
import { DeckTools } from '#components/cards/deck/deck-links.tsx';
import { CardEditor } from '#components/cards/editor/card-editor.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { textOfCard } from '#lib/node/server/cards/texts.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { saveCard } from '../../actions.ts';

export const metadata: Metadata = { title: 'Edit card', description: 'Change the text of your own card.' };
export const dynamic = 'force-dynamic';

export default async function EditCardPage({ params }: { params: Promise<{ id: string }> }): Promise<ReactNode> {
  const [who, { id }] = await Promise.all([viewer(), params]);
  const stored = who && (await textOfCard(who.id, id));
  if (!who || !stored) notFound();
  return (
    <article className="page page-wide">
      <DeckTools />
      <PageHeader title="Edit card" />
      <CardEditor draftName={id} viewerId={who.id} cardId={id} text={stored.text} save={saveCard} />
    </article>
  );
}
