'use client';
// Stands in for the home page and for any page that needs the server. It offers what works, until the server answers
// again.
import { type ReactNode, useEffect } from 'react';
import { useGoOn } from '#components/plan/use-go-on.ts';
import { Button, buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { endCurrentStep, useEvening } from '#lib/browser/evening.ts';
import { useMe } from '#lib/browser/me.ts';
import { canReachServer } from '#lib/browser/offline/reach-server.ts';
import { cardsOf } from '#lib/cards/card.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { useAskedPath } from './use-asked-path.ts';

/** Moves a step that cannot be done offline to another evening. */
function SkipStep(): ReactNode {
  const { goOn, busy } = useGoOn();
  return (
    <Button variant="primary" disabled={busy} onClick={() => goOn(() => endCurrentStep('moved'))}>
      Skip it tonight
    </Button>
  );
}

type Lessons = readonly { readonly slug: string; readonly title: string }[];
type Offer = { readonly href: string; readonly words: string };

const retryMs = 5_000;

function useReloadWhenOnline(isFallback: boolean): void {
  useEffect(() => {
    if (!isFallback) return;
    let isWaiting = true;
    async function retry(): Promise<void> {
      if (document.hidden || !(await canReachServer(retryMs)) || !isWaiting) return;
      isWaiting = false;
      location.reload();
    }
    const timer = setInterval(retry, retryMs);
    window.addEventListener('online', retry);
    return () => {
      isWaiting = false;
      clearInterval(timer);
      window.removeEventListener('online', retry);
    };
  }, [isFallback]);
}

/** Due cards come before the next lesson. */
function useOffers(lessons: Lessons): readonly Offer[] {
  const me = useMe();
  const next = lessons.find(({ slug }) => !me?.read.includes(slug));
  const read = next
    ? { href: `/lessons/${next.slug}`, words: `Read “${next.title}”` }
    : { href: '/cheat-sheet', words: 'Read the cheat sheet' };
  const review = { href: '/review', words: `Review ${me?.due ? cardsOf(me.due) : 'cards'}` };
  return me?.due ? [review, read] : [read, review];
}

function Offers({ offers }: { offers: readonly Offer[] }): ReactNode {
  return (
    <p className="flex flex-wrap gap-3 max-sm:flex-col">
      {offers.map(({ href, words }, at) => (
        <a key={href} href={href} className={buttonClass(at === 0 ? 'primary' : 'quiet')}>
          {words}
        </a>
      ))}
    </p>
  );
}

export function OfflineHome({ lessons }: { lessons: Lessons }): ReactNode {
  const path = useAskedPath();
  const offers = useOffers(lessons);
  const evening = useEvening();
  const step = evening?.steps[currentStep(evening)];
  const isHome = path === null || path === '/' || path === '/offline';
  useReloadWhenOnline(path !== null && path !== '/offline');
  return (
    <article className={path === null ? 'page invisible' : 'page'}>
      <PageHeader title={isHome ? 'You are offline' : 'This page needs the network'}>
        <p>
          {isHome
            ? 'Keep studying. Your progress is sent when you are back online.'
            : 'It opens when you are back online.'}
        </p>
      </PageHeader>
      {step?.href.split('#')[0] === path ? (
        <SkipStep />
      ) : (
        <Offers offers={step ? [{ href: step.href, words: `Continue: ${step.title}` }] : offers} />
      )}
    </article>
  );
}
