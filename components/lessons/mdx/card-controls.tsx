'use client';
// The parts of a lesson's recall card that need a script. The server renders the rest.
import type { ComponentProps, ReactNode } from 'react';
import { useSave } from '#components/sync/use-save.ts';
import { pressOnce } from '#components/ui/press-once.ts';
import { useMe } from '#lib/browser/me.ts';
import { keeping } from '#lib/browser/save.ts';
import type { Card } from '#lib/cards/card.ts';

/** Drops the second half of a double click, which would close the answer again. */
export function CardFrame(props: ComponentProps<'div'>): ReactNode {
  return <div {...props} {...pressOnce} />;
}

export function Keep({ id, lesson, question }: Pick<Card, 'id' | 'lesson' | 'question'>): ReactNode {
  const me = useMe(lesson);
  const saving = useSave();
  const inDeck = saving.state === 'saved' || me?.kept.includes(id);
  return (
    <p className="pl-4 text-right text-sm leading-6 text-muted" role="status">
      {inDeck ? (
        'In your cards'
      ) : (
        <button
          type="button"
          onClick={() => saving.save(keeping(id))}
          disabled={saving.state === 'saving'}
          className="min-h-6 text-accent underline underline-offset-4 hover:decoration-2 pointer-coarse:min-h-11"
        >
          Keep<span className="sr-only"> this card: {question}</span>
        </button>
      )}
    </p>
  );
}
