'use client';
// Tells the learner about every save that fails, and about a guest who is lost, on any page.
import { type ReactNode, useEffect, useState } from 'react';
import { Button, buttonClass } from '#components/ui/button.tsx';
import { type Answered, outbox } from '#lib/browser/outbox/outbox.ts';
import { type PostFailure, watchPosts } from '#lib/browser/outbox/watch-posts.ts';
import { browserUser, isStoredGuest, lostGuestKey } from '#lib/browser/storage/browser-user.ts';
import { readLocal, writeLocal } from '#lib/browser/storage/local-store.ts';
import { isPlace, type Operation } from '#lib/sync/operation.ts';
import { notThisSite } from '#lib/sync/this-site.ts';
import { useOutboxState } from './use-save.ts';

const names: Readonly<Record<Operation['kind'], string>> = {
  grade: 'A grade',
  undo: 'An undo',
  aside: 'Setting a card aside',
  read: 'Your reading',
  keep: 'A card',
  miss: 'A card',
  answer: 'A quiz answer',
  prediction: 'A prediction',
  draft: 'Your draft',
  note: 'A note',
  step: 'A step of your evening',
  'first-try': 'Your first try',
  move: 'A step of your interview',
  consent: 'Your choice about the model',
  template: 'Your template',
  ticks: 'A tick',
  break: 'Your win',
  claim: 'Your win',
  repair: 'Your repair',
  'code-review': 'Your puzzle',
  'code-pass': 'Your pass',
  'code-draft': 'Your code',
};

const reasons: Readonly<Record<string, string>> = {
  full: 'you have too many cards',
  'drafts-full': 'you have too many drafts',
  'too-long': 'it is too long',
  'too-little': 'it says too little',
  unusable: 'your chat’s reply could not be used',
  stale: 'you went on in another window',
};

/** A screen that is still open explains an outdated press and a refused reply by itself. */
const isUntold = ({ answer: { kind }, isOwn, waited }: Answered): boolean =>
  kind !== 'saved' && !(isOwn && !waited && ['stale', 'too-little', 'unusable'].includes(kind));

function refusalText({ kind, answer }: Answered): string {
  if (answer.kind === 'kept-as-draft')
    return 'A text could not be added to your answer. It is kept as a draft on the page of that answer or question.';
  if (kind === 'draft' && answer.kind === 'drafts-full')
    return 'Your draft was not saved: you have too many drafts. It stays on this device until you send or delete others.';
  const reason = answer.kind.startsWith('no-such-') ? 'what it belongs to is gone' : reasons[answer.kind];
  return `${names[kind] ?? 'Something'} was not saved: ${reason ?? 'the server refused it'}.`;
}

function lostGuestText(): string | null {
  const lost = readLocal(lostGuestKey);
  const start = 'This site can no longer find the progress that you saved as a guest';
  if (lost === 'signed-up')
    return 'Your progress is now in your account. Sign in to get your progress on this device. Everything also works without an account.';
  if (lost === 'session-ended') return 'You were signed out. Sign in again to get back to what you wrote.';
  if (lost === true)
    return `${start}. You may have signed in or out on another device. Sign in, or go on as a new guest.`;
  return lost === browserUser().id ? `${start}, so it is not in your account.` : null;
}

function Notice({
  text,
  className = '',
  children,
}: {
  text: string;
  className?: string;
  children?: ReactNode;
}): ReactNode {
  return (
    <div role="alert" className={`sticky top-0 z-20 border-b border-ink bg-raised print:hidden ${className}`}>
      <p className="mx-auto flex max-w-[72rem] items-center justify-between gap-x-4 px-[1.125rem] py-2 text-sm">
        {text}
        {children}
      </p>
    </div>
  );
}

const signIn = (
  <a href="/sign-in" className={`${buttonClass('quiet', 'small')} shrink-0`}>
    Sign in
  </a>
);

export function SaveNotice(): ReactNode {
  const { trouble, isDurable } = useOutboxState();
  const [failure, setFailure] = useState<PostFailure | null>(null);
  const [refused, setRefused] = useState<Answered | null>(null);
  const [lostGuest, setLostGuest] = useState<string | null>(null);
  // The outbox reports on each page, and after each change of user.
  useEffect(() => outbox.subscribe(() => setLostGuest(lostGuestText())), []);
  useEffect(() => watchPosts((found) => setFailure((before) => (before === 'outdated' ? before : found))), []);
  useEffect(() => outbox.subscribe((done) => setRefused((before) => done.find(isUntold) ?? before)), []);
  if (failure === 'outdated') {
    return (
      <Notice text="Fencepost was updated. Reload the page to save again.">
        <Button size="small" onClick={() => window.location.reload()}>
          Reload
        </Button>
      </Notice>
    );
  }
  if (failure === 'limited')
    return (
      <Notice text="Not saved yet: too many new visitors from your network. Wait an hour, or sign in.">{signIn}</Notice>
    );
  if (failure) return <Notice text={notThisSite(failure.site)} />;
  if (lostGuest) {
    const close = (): void => {
      writeLocal(lostGuestKey, null);
      setLostGuest(null);
    };
    // A scanned code is the way back, also after a lost reply to its first press.
    return (
      <Notice text={lostGuest} className="has-[~main_[data-phone-confirm]]:hidden">
        <span className="flex shrink-0 gap-2 max-sm:flex-col">
          {browserUser().guest && signIn}
          <Button size="small" onClick={close}>
            Close
          </Button>
        </span>
      </Notice>
    );
  }
  if (refused) {
    return (
      <Notice text={refusalText(refused)}>
        <Button size="small" onClick={() => setRefused(null)}>
          Close
        </Button>
      </Notice>
    );
  }
  if (!trouble || outbox.waiting().every(isPlace)) return null;
  if (!isDurable) return <Notice text="Not saved yet, and this browser cannot store it. Keep this page open." />;
  if (trouble === 'wrong-user' && !isStoredGuest(browserUser()))
    return <Notice text="Not saved yet: sign in to the account that did this work.">{signIn}</Notice>;
  // A review and an evening have their own line for this. A rule that starts at `body` would restyle the whole page.
  const unlessShown = 'has-[~*_[data-save-status]]:hidden';
  return <Notice text="Not saved yet, but kept on this device." className={unlessShown} />;
}
