'use client';
// Says whether the grades have reached the server.

import type { Review } from './use-session.ts';

export function SaveStatus({ sending, last }: Review) {
  return (
    <p role="status">
      {sending.foreign
        ? `${sending.waiting} not saved: a different account is now signed in. Reload the page.`
        : sending.failing
          ? `${sending.waiting} not saved yet: the server is not answering. You can keep going while the page retries.`
          : sending.waiting > 0
            ? 'Saving…'
            : last
              ? last.grade === null
                ? 'Set aside, and saved'
                : 'Saved'
              : ''}
    </p>
  );
}
