'use client';
// Signing out ends the learner's sessions on all devices. It also deletes the learner's drafts, cards and media from
// the browser.
import { type ReactNode, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { dropDrafts } from '#lib/browser/drafts.ts';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { signOut } from '#lib/browser/session.ts';
import { visitor } from '#lib/browser/storage/browser-user.ts';
import { switchUser } from '#lib/browser/switch-user.ts';

/** False if the session has not ended. */
async function leave(): Promise<boolean> {
  await outbox.flush();
  if (!(await signOut())) return false;
  dropDrafts();
  await switchUser(visitor);
  window.location.assign('/');
  return true;
}

export function SignOutButton(): ReactNode {
  const [state, setState] = useState<'idle' | 'busy' | 'failed'>('idle');
  async function press(): Promise<void> {
    setState('busy');
    if (!(await leave().catch(() => false))) setState('failed');
  }
  return (
    <>
      <Button onClick={press} disabled={state === 'busy'}>
        {state === 'busy' ? 'Signing out' : 'Sign out everywhere'}
      </Button>
      {/* Keeps room for two lines, or a phone's bottom bar would cover the second. */}
      <p className="mt-2 min-h-12 font-[560]">
        {state === 'failed' && (
          <span role="alert">You may still be signed in: the server did not answer. Try again.</span>
        )}
      </p>
    </>
  );
}
