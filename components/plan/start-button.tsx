'use client';
// Starts tonight's evening, or continues it. Without script it is a plain form.
import { useFormStatus } from 'react-dom';
import { Button, type ButtonVariant } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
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
    <Button
      type="submit"
      variant="primary"
      data-enter=""
      aria-disabled={pending}
      className="min-h-[3.25rem] w-full sm:min-h-11 sm:w-auto"
    >
      {words} <Kbd>enter</Kbd>
    </Button>
  );
}

export function StartButton({
  evening,
  level,
  words,
  look = 'primary',
  start,
}: {
  evening: ShownEvening;
  level: Depth;
  words: string;
  look?: ButtonVariant;
  start: () => Promise<void>;
}) {
  function enter() {
    followLevel(level);
    enterEvening(evening);
  }
  // On a phone, the steps of a varied evening can be longer than the screen.
  const place =
    look === 'primary'
      ? 'mt-6 max-sm:sticky max-sm:bottom-0 max-sm:mt-3 max-sm:-mb-3 max-sm:bg-paper max-sm:py-3'
      : 'mt-6';
  return (
    <form action={start} onSubmit={enter} className={place}>
      <SubmitButton words={words} look={look} />
      {look === 'primary' && <EnterClicksMainButton />}
    </form>
  );
}
