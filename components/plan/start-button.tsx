'use client';
// Starts tonight's evening, or continues it. Without script it is a plain form.
import { useFormStatus } from 'react-dom';
import { Button, type ButtonVariant } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import { followLevel } from '#lib/browser/depth.ts';
import { enterEvening } from '#lib/browser/evening.ts';
import type { Depth } from '#lib/cards/card.ts';
import type { ShownEvening } from '#lib/plan/shown.ts';

function SubmitButton({ words, look }: { words: string; look: ButtonVariant }) {
  const { pending } = useFormStatus();
  if (look !== 'primary')
    return (
      <Button type="submit" variant={look} aria-disabled={pending} className="px-0!">
        {words}
      </Button>
    );
  return (
    <Actions>
      <MainButton type="submit" aria-disabled={pending}>
        {words}
      </MainButton>
    </Actions>
  );
}

export function StartButton({
  evening,
  level,
  words,
  look = 'primary',
  round = 'current',
  start,
}: {
  evening: ShownEvening;
  level: Depth;
  words: string;
  look?: ButtonVariant;
  /** Only `next` adds steps to an evening that is over. */
  round?: 'current' | 'next';
  start: () => Promise<void>;
}) {
  function enter() {
    followLevel(level);
    enterEvening(evening);
  }
  return (
    <form action={start} onSubmit={enter} className={look === 'primary' ? 'contents' : 'mt-6'}>
      <input type="hidden" name="round" value={round} />
      <SubmitButton words={words} look={look} />
      {look === 'primary' && <EnterClicksMainButton />}
    </form>
  );
}
