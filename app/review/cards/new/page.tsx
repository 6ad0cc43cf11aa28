// Writes a new card. `?simpler=CARD` starts from the text of a card that the learner keeps forgetting.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { DeckTools } from '#components/cards/deck/deck-links.tsx';
import { CardEditor } from '#components/cards/editor/card-editor.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import type { Card } from '#lib/cards/card.ts';
import { withGap } from '#lib/cards/gaps.ts';
import { asMarkdown, type OwnText } from '#lib/cards/own-card.ts';
import { findCard } from '#lib/node/server/cards/cards.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import type { Query } from '#lib/query.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { saveCard } from '../actions.ts';

export const metadata: Metadata = { title: 'New card', description: 'Write your own card, with code and gaps.' };
export const dynamic = 'force-dynamic';

/** Of several gaps, only the one that this card asks stays. */
function textOf({ question, answer, tags, own }: Card): OwnText {
  if (!own) return { front: asMarkdown(question), back: asMarkdown(answer), tags };
  return { front: withGap(question, own.gap, (text) => `{{c1::${text}}}`), back: answer, tags };
}

export default async function NewCardPage({ searchParams }: { searchParams: Promise<Query> }): Promise<ReactNode> {
  const [who, { simpler }] = await Promise.all([viewer(), searchParams]);
  const hard = typeof simpler === 'string' ? await findCard(who?.id ?? visitorId, simpler) : undefined;
  const text = hard ? textOf(hard) : { front: '', back: '', tags: [] };
  const draftName = `new.${hard?.id ?? ''}`;
  return (
    <article className="page page-wide">
      <DeckTools current="/review/cards/new" />
      <PageHeader title={hard ? 'A simpler card' : 'New card'}>
        {hard && 'Cut it down to one fact, in your own words.'}
      </PageHeader>
      <CardEditor
        key={draftName}
        draftName={draftName}
        viewerId={who?.id ?? visitorId}
        cardId={null}
        text={{ ...text, guid: '', lesson: hard?.lesson || null, changedAt: null }}
        save={saveCard}
      />
    </article>
  );
}
