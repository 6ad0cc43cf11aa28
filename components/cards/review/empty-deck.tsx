'use client';
// An empty deck: says where cards come from, and offers a first set.
import Link from 'next/link';
import { useRouter } from 'next/navigation';
import { useSave } from '#components/sync/use-save.ts';
import { Button, buttonClass } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { keeping } from '#lib/browser/save.ts';
import { minutesFor } from '#lib/cards/schedule/effort.ts';

export function EmptyDeck({ starter, refresh }: { starter: readonly string[]; refresh?: (() => void) | undefined }) {
  const router = useRouter();
  const saving = useSave();
  async function start(): Promise<void> {
    if (await saving.save(...starter.map(keeping))) (refresh ?? router.refresh)();
  }
  return (
    <section aria-label="No cards yet" className="pt-6" data-early-press="">
      <p className="text-lg">
        Your deck is empty. Cards come from the lessons you read and from single cards you keep. Or start with the
        essentials: {starter.length} cards, about {minutesFor(starter.length)} min.
      </p>
      <Actions>
        <Button
          variant="primary"
          className={mainButtonClass}
          {...pressOnce}
          onClick={start}
          disabled={saving.state === 'saving' || saving.state === 'saved'}
        >
          Start with {starter.length} cards
        </Button>
        <Link href="/lessons" className={`${buttonClass('quiet')} min-h-13`}>
          Read a lesson
        </Link>
      </Actions>
    </section>
  );
}
