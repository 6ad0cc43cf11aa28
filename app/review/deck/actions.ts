'use server';
// Sets a card aside or takes it back from the list of the deck. The button sends the version that its page saw, and the
// event's id is derived from it. So sending a click twice gives one event, and an outdated page is refused.
import { z } from 'zod';
import type { AsideResult } from '#components/cards/deck/aside-form.tsx';
import { shortQuestion } from '#lib/cards/deck/listing.ts';
import { findCard } from '#lib/node/server/cards/cards.ts';
import { appendEvent } from '#lib/node/server/cards/reviews.ts';
import { action } from '#lib/node/server/session/action.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';

const input = z.strictObject({
  viewerId: z.string().min(1).max(80),
  kind: z.enum(['aside', 'back']),
  seenVersion: z.int().nonnegative(),
  cardId: z.string().min(1).max(80),
});

const runAside = action(
  input,
  (viewer, { cardId, kind, seenVersion }) => {
    const id = [viewer.id, cardId, seenVersion, kind].join(' ');
    return appendEvent(viewer.id, { id, cardId, kind, seenVersion }, Date.now());
  },
  // A visitor has no deck, and must not become a guest here.
  (input, who) => (who?.id === input.viewerId ? null : ({ kind: 'wrong-user' } as const)),
);

/** `card` is the value of the clicked button: `aside 3 fencing-who-checks`. */
export async function postAside(_: AsideResult | null, form: FormData): Promise<AsideResult> {
  const fields = form instanceof FormData ? form : new FormData();
  const [, kind = '', version = '', cardId = ''] =
    /^(aside|back) (\d{1,9}) (.+)$/.exec(String(fields.get('card'))) ?? [];
  const input = { viewerId: String(fields.get('viewer')), kind: kind as 'aside', seenVersion: Number(version), cardId };
  const result = await runAside(input);
  // The same click on two pages is one event, and the card may have been taken back since.
  const isAsAsked = result.kind !== 'saved' || (result.aside === true) === (kind === 'aside');
  const outcome = isAsAsked ? result.kind : 'stale';
  const card = await findCard((await viewer())?.id ?? '', cardId);
  return { kind: outcome, message: messageOf(outcome, kind, card ? shortQuestion(card).replaceAll('`', '') : '') };
}

function messageOf(outcome: string, kind: string, question: string): string {
  if (outcome === 'saved' && kind === 'aside')
    return `Set aside: “${question}” It stays out of your reviews until you restore it.`;
  if (outcome === 'saved') return `Restored: “${question}” You will see it again when it is due.`;
  if (outcome === 'stale') return `Not saved: “${question}” was changed elsewhere. The list is now up to date.`;
  if (outcome === 'wrong-user') return 'Not saved: a different account is now signed in. Reload the page.';
  return 'Not saved: the request could not be read. Reload the page.';
}
