'use client';
// The screen that a scanned code opens. It says what will happen, and only its button uses the code.
import { type FormEvent, type ReactNode, useCallback, useEffect, useState } from 'react';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Actions, Heading, MainButton, MainLink } from '#components/ui/screen.tsx';
import { previewCode, redeemCode } from '#lib/browser/account/phone.ts';
import { noAnswer } from '#lib/browser/outbox/watch-posts.ts';
import { leaveFor } from '#lib/browser/storage/tab-reset.ts';
import { listen } from '#lib/listen.ts';
import type { PhonePreview, PhoneRefusal } from '#lib/sync/phone.ts';
import { RadioRow } from './radio-row.tsx';

const getAnother = 'For a new one, choose “Open on my phone” in the menu of your other device.';

const refusals: Readonly<Record<PhoneRefusal['kind'], readonly [title: string, advice: string]>> = {
  used: ['This code was already used', getAnother],
  expired: ['This code has expired', getAnother],
  invalid: ['This code is not valid', getAnother],
  'other-account': [
    'You are signed in to another account',
    'Nothing was changed. Sign out here and scan again, or sign in to this account on your other device.',
  ],
};

const effects: Readonly<Record<PhonePreview['phone'], string>> = {
  new: 'Both devices will share your plan, cards and progress.',
  guest: 'Your progress here is added to that of the other device. Both will share all of it.',
  'same-learner': 'This device already has your progress.',
};

/** Far more than a code has. The server would refuse a longer body without saying that the code is wrong. */
const maxCodeLength = 200;

function Refused({ kind }: PhoneRefusal): ReactNode {
  const [title, advice] = refusals[kind];
  return (
    <>
      <Heading>{title}</Heading>
      <p>{advice}</p>
      <Actions>
        {kind === 'other-account' ? (
          <MainLink href="/account">Open your account</MainLink>
        ) : (
          <MainLink href="/">Go to Home</MainLink>
        )}
      </Actions>
    </>
  );
}

function PlanChoice({ ofCode, ofPhone }: NonNullable<PhonePreview['plans']>): ReactNode {
  return (
    <fieldset>
      <legend className="font-[560]">Which plan do you want to follow?</legend>
      <RadioRow name="plan" value="code" label="The other device’s" detail={ofCode} defaultChecked />
      <RadioRow name="plan" value="phone" label="This device’s" detail={ofPhone} />
    </fieldset>
  );
}

function Confirm({ code, account, phone, plans }: PhonePreview & { code: string }): ReactNode {
  const [state, setState] = useState<PhoneRefusal | 'idle' | 'busy' | 'failed'>('idle');
  async function submit(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault();
    if (state === 'busy') return;
    setState('busy');
    const reply = await redeemCode(code, new FormData(event.currentTarget).get('plan') === 'phone').catch(() => null);
    // The pages that the router has kept belong to the former user.
    if (reply?.kind === 'carried') leaveFor('/');
    else setState(reply ?? 'failed');
  }
  if (typeof state === 'object') return <Refused {...state} />;
  const isSame = phone === 'same-learner';
  return (
    <form onSubmit={submit} data-phone-confirm="" className="flex flex-col gap-4">
      <Heading>Continue on this device?</Heading>
      {account && !isSame && <p className="wrap-anywhere">You will be signed in as {account}.</p>}
      <p>{effects[phone]}</p>
      {plans && <PlanChoice {...plans} />}
      {!isSame && <p className="text-sm text-muted">Continue only if the code is from your own screen.</p>}
      <Actions>
        <MainButton type="submit" aria-disabled={state === 'busy'}>
          {state === 'busy' ? 'Opening your progress' : 'Continue here'}
        </MainButton>
      </Actions>
      <p role="alert" className="font-[560]">
        {state === 'failed' && noAnswer()}
      </p>
    </form>
  );
}

/** `code` is null until the page is hydrated. */
function Scanned({ code }: { code: string | null }): ReactNode {
  const [state, setState] = useState<PhonePreview | PhoneRefusal | 'loading' | 'failed'>('loading');
  const load = useCallback((): void => {
    setState('loading');
    if (code !== null) previewCode(code).then(setState, () => setState('failed'));
  }, [code]);
  useEffect(load, [load]);
  if (code === null || state === 'loading') return <Heading isOpening>Checking your code…</Heading>;
  if (state !== 'failed') return state.kind === 'ready' ? <Confirm code={code} {...state} /> : <Refused {...state} />;
  return (
    <>
      <Heading>Your code could not be checked</Heading>
      <p>{noAnswer()}</p>
      <Actions>
        <MainButton onClick={load}>Try again</MainButton>
      </Actions>
    </>
  );
}

export function PhoneConfirm(): ReactNode {
  const [code, setCode] = useState<string | null>(null);
  useEffect(() => {
    function read(): void {
      const fragment = window.location.hash.slice(1, maxCodeLength);
      // The link that skips to the content also changes the fragment.
      const isAnchor = document.getElementById(fragment) !== null;
      setCode((before) => (isAnchor ? (before ?? '') : fragment));
    }
    read();
    // A second code that opens in the same tab does not load the page again.
    return listen(window, 'hashchange', read);
  }, []);
  return (
    <div className="flex max-w-[42rem] flex-col gap-4">
      <Scanned key={code} code={code} />
      <EnterClicksMainButton />
    </div>
  );
}
