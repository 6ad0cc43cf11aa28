// Says whether the grades have reached the server.
import type { ReactNode } from 'react';
import type { Review } from './use-session.ts';

function statusWords({ sending: { waiting, foreign, failing }, state }: Review): string {
  if (foreign) return `${waiting} not saved: a different account is now signed in. Reload the page.`;
  if (failing) return `${waiting} not saved yet, but kept on this device`;
  if (waiting > 0) return 'Saving…';
  const last = state.done.at(-1);
  if (!last) return '';
  return last.grade === null ? 'Set aside, and saved' : 'Saved';
}

export function SaveStatus(review: Review): ReactNode {
  return <p role="status">{statusWords(review)}</p>;
}
