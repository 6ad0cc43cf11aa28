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
import { ReadyNote, useReady } from './ready-note.tsx';
import { useAskedPath } from './use-asked-path.ts';

/** Moves a step that cannot be done offline to another evening. */
function SkipStep({ title }: { title: string }): ReactNode {
  const { goOn, busy } = useGoOn();
  return (
    <>
      <p>{`Your next step, “${title}”, does not open offline.`}</p>
      <Button variant="primary" disabled={busy} onClick={() => goOn(() => endCurrentStep('moved'))}>
        Skip it tonight
      </Button>
    </>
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

/** The best first: due cards come before the next lesson. */
function useOffers(lessons: Lessons): readonly Offer[] {
  const me = useMe();
  const unread = lessons.filter(({ slug }) => !me?.read.includes(slug));
  return [
    ...(me?.due ? [{ href: '/review', words: `Review ${cardsOf(me.due)}` }] : []),
    ...unread.map(({ slug, title }) => ({ href: `/lessons/${slug}`, words: `Read “${title}”` })),
    { href: '/cheat-sheet', words: 'Read the cheat sheet' },
  ];
}

function NextThing({ lessons, opens }: { lessons: Lessons; opens: (href: string) => boolean }): ReactNode {
  const offers = useOffers(lessons);
  const evening = useEvening();
  const step = evening?.steps[currentStep(evening)];
  if (step && !opens(step.href)) return <SkipStep title={step.title} />;
  const offer = step ? { href: step.href, words: `Continue: ${step.title}` } : offers.find(({ href }) => opens(href));
  return (
    offer && (
      <a href={offer.href} className={buttonClass('primary')}>
        {offer.words}
      </a>
    )
  );
}

function headerOf(path: string): readonly [title: string, text: string] {
  // This address also opens online, and without a service worker.
  if (path === '/offline') return ['Offline use', 'Over HTTPS or on localhost, your browser stores parts of the site.'];
  if (path === '/') return ['You are offline', 'You can keep going. Your progress is sent when you are back online.'];
  return ['This page needs the network', 'It opens when you are back online.'];
}

export function OfflineHome({ lessons }: { lessons: Lessons }): ReactNode {
  const path = useAskedPath() ?? '/offline';
  const ready = useReady('now');
  const [title, text] = headerOf(path);
  useReloadWhenOnline(path !== '/offline');
  return (
    <article className={ready ? 'page' : 'page invisible'}>
      <PageHeader title={title}>
        <p>{text}</p>
      </PageHeader>
      {ready && (
        <>
          {ready.parts.length > 0 && (
            <div className="mb-8 grid gap-3 sm:justify-items-start">
              <NextThing lessons={lessons} opens={ready.opens} />
            </div>
          )}
          <ReadyNote parts={ready.parts} hasLinks />
        </>
      )}
    </article>
  );
}
