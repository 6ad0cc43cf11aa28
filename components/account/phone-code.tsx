'use client';
// Shows the QR code that carries this learner to a phone, or says why no phone can reach the site.
import Link from 'next/link';
import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { renderSVG } from 'uqr';
import { Button } from '#components/ui/button.tsx';
import { fetchOffer } from '#lib/browser/account/phone.ts';
import { copyTextOf } from '#lib/browser/copy.ts';
import { noAnswer } from '#lib/browser/outbox/watch-posts.ts';
import { type PhoneOffer, phoneCodeMinutes, reachAdvice } from '#lib/sync/phone.ts';

const messages = {
  ...reachAdvice,
  loading: 'Making your code…',
  expired: 'The code has expired.',
  code: `Scan this with your phone’s camera. It opens your progress once, within ${phoneCodeMinutes} minutes.`,
  unasked: 'A code lets this device and your phone share their progress.',
  limited: 'Too many new guests from this network. Try again later.',
};

type State = PhoneOffer | 'loading' | 'failed' | 'limited' | 'expired';

function messageOf(state: State): string {
  if (typeof state === 'string') return state === 'failed' ? noAnswer() : messages[state];
  if (state.reach.kind !== 'reachable') return messages[state.reach.kind];
  return state.code ? messages.code : messages.unasked;
}

/** An image stays black on white in every theme, as cameras need it. */
function QrCode({ link }: { link: string }): ReactNode {
  const src = `data:image/svg+xml,${encodeURIComponent(renderSVG(link, { border: 4 }))}`;
  // biome-ignore lint/performance/noImgElement: the browser draws it, so there is nothing to optimise
  return <img src={src} alt="QR code of the link below" className="size-full" />;
}

function LinkText({ link }: { link: string }): ReactNode {
  const text = useRef<HTMLParagraphElement>(null);
  const [label, setLabel] = useState('Copy link');
  return (
    <div className="flex items-center gap-4">
      <p ref={text} translate="no" className="font-mono text-xs break-all text-muted select-all">
        {link}
      </p>
      <Button size="small" className="w-24 shrink-0" onClick={() => copyTextOf(text.current!).then(setLabel)}>
        <span aria-live="polite">{label}</span>
      </Button>
    </div>
  );
}

export function PhoneCode(): ReactNode {
  const [state, setState] = useState<State>('loading');
  const [turn, setTurn] = useState(0);
  const load = useCallback((isAsked: boolean): void => {
    setState('loading');
    fetchOffer(isAsked).then(setState, ({ cause }: Error) => setState(cause === 429 ? 'limited' : 'failed'));
  }, []);
  // A person has pressed a link to get here, and a crawler has not. Older browsers cannot tell, and show a button.
  useEffect(() => load(navigator.userActivation?.hasBeenActive ?? false), [load]);
  const offer = typeof state === 'string' ? null : state;
  const reach = offer?.reach.kind === 'reachable' ? offer.reach : null;
  const code = reach && offer?.code;
  useEffect(() => {
    if (!code) return;
    const timer = setTimeout(setState, phoneCodeMinutes * 60_000, 'expired');
    return () => clearTimeout(timer);
  }, [code]);

  const origin = reach?.origins[turn % reach.origins.length];
  // A browser sends a fragment to no server, neither in the address nor in a referrer.
  const link = code && `${origin}/phone/continue#${code}`;
  const hasPicture = Boolean(code) || state === 'loading';
  const hasFailed = state === 'failed' || state === 'limited' || (offer !== null && !reach);
  return (
    <div className="-mt-4 space-y-4">
      <p role="status" className="min-h-[2lh]">
        {messageOf(state)}
      </p>
      {hasPicture && <div className="size-72 max-w-full bg-raised">{link && <QrCode link={link} />}</div>}
      <p className="flex flex-wrap gap-3">
        <Button variant={hasPicture ? 'quiet' : 'primary'} onClick={() => load(true)}>
          {hasFailed ? 'Try again' : offer && !code ? 'Show the code' : 'New code'}
        </Button>
        {code && reach.origins.length > 1 && <Button onClick={() => setTurn(turn + 1)}>Try another address</Button>}
      </p>
      {link && <LinkText key={link} link={link} />}
      {offer && (
        <p className="text-sm text-muted">
          {origin?.startsWith('http:') &&
            'Use the same Wi-Fi, and keep the site running. If this computer gets a new address, scan a new code. '}
          {reach?.isContainerAddress && `${messages.container} `}
          <Link href="/manual/running#who-can-reach-the-site">Help with connecting</Link>
        </p>
      )}
    </div>
  );
}
