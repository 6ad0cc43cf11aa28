'use client';
// An empty deck: says where cards come from, and offers a first set.
import Link from 'next/link';
import { useRouter } from 'next/navigation';
import { SaveFailed, type SaveResult, useSave } from '#components/sync/use-save.tsx';
import { Button, buttonClass } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { minutesFor } from '#lib/cards/schedule/effort.ts';
import { DeckLinks } from './deck-links.tsx';

export function EmptyDeck({
  starter,
  bring,
  refresh,
}: {
  starter: readonly string[];
  bring: (input: { cardIds: string[] }) => Promise<SaveResult>;
  refresh?: (() => void) | undefined;
}) {
  const router = useRouter();
  const saving = useSave(() => (refresh ?? router.refresh)());
  const start = () => saving.save(() => bring({ cardIds: [...starter] }));
  return (
    <section aria-label="No cards yet" className="border-t border-ink pt-6">
      <p className="text-lg">
        Your deck is empty. Cards come from the lessons you read and from single cards you keep. Or start with the
        essentials: {starter.length} cards, about {minutesFor(starter.length)} min.
      </p>
      <p className="mt-6 flex flex-wrap gap-3">
        <Button
          variant="primary"
          {...pressOnce}
          onClick={start}
          disabled={saving.state === 'saving' || saving.state === 'saved'}
        >
          Start with {starter.length} cards
        </Button>
        <Link href="/lessons" className={buttonClass('quiet')}>
          Read a lesson
        </Link>
      </p>
      <p role="status" className="mt-3 min-h-6 text-sm">
        <SaveFailed saving={saving} tryAgain />
      </p>
      <DeckLinks isEmpty />
    </section>
  );
}
