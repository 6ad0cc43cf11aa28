'use server';
// The buttons in the list of the deck. One that sets a card aside or takes it back sends the version that its page saw,
// and the event's id is derived from it. So sending a click twice gives one event, and an outdated page is refused.
import * as z from 'zod';
import type { AsideResult } from '#components/cards/deck/aside-form.tsx';
import { cardsOf, isOwnId } from '#lib/cards/card.ts';
import { shortQuestion } from '#lib/cards/deck/listing.ts';
import { findCard } from '#lib/node/server/cards/cards.ts';
import { setAllPaused, setPaused } from '#lib/node/server/cards/list/bulk.ts';
import { fromListAddress } from '#lib/node/server/cards/review/address.ts';
import { appendEvent } from '#lib/node/server/cards/reviews.ts';
import { action } from '#lib/node/server/session/action.ts';
import { type Viewer, viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';

/** A visitor has no deck, and must not become a guest here. */
const refuseOthers = ({ viewerId }: { viewerId: string }, who: Viewer | null) =>
  who?.id === viewerId ? null : ({ kind: 'wrong-user' } as const);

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
  refuseOthers,
);

const runPause = action(
  z.strictObject({ viewerId: input.shape.viewerId, kind: z.enum(['pause', 'resume']), cards: z.string().max(4000) }),
  async ({ id }, { kind, cards }) => {
    const now = Date.now();
    if (isOwnId(cards)) return { kind: 'saved', count: await setPaused(id, [cards], kind, now) } as const;
    const asked = fromListAddress(cards);
    if (asked.kind !== 'choice') return { kind: 'bad-input' } as const;
    return { kind: 'saved', count: await setAllPaused(id, asked.choice, kind, await learnerDay(now), now) } as const;
  },
  refuseOthers,
);

/** `cards` is the address of a filtered list, or the id of an own card. */
async function postPause(viewerId: string, kind: 'pause' | 'resume', cards: string): Promise<AsideResult> {
  const result = await runPause({ viewerId, kind, cards });
  if (result.kind !== 'saved') return { kind: result.kind, message: messageOf(result.kind, kind, '') };
  if (result.count === 0) return { kind: 'saved', message: `No cards were left to ${kind}.` };
  const message =
    kind === 'pause'
      ? `Paused ${cardsOf(result.count)}. You will not be asked a paused card until you resume it.`
      : `Resumed ${cardsOf(result.count)}.`;
  return { kind: 'saved', message };
}

/** `card` is the value of the clicked button: `aside 3 fencing-who-checks`, or `pause /review/deck?tag=french`. */
export async function postAside(_: AsideResult | null, form: FormData): Promise<AsideResult> {
  const fields = form instanceof FormData ? form : new FormData();
  const [, pauseKind, cards] = /^(pause|resume) (.+)$/.exec(String(fields.get('card'))) ?? [];
  if (cards) return postPause(String(fields.get('viewer')), pauseKind as 'pause', cards);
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
    return `Set aside: “${question}” You will not be asked it until you restore it.`;
  if (outcome === 'saved') return `Restored: “${question}” You will see it again when it is due.`;
  if (outcome === 'stale') return `Not saved: “${question}” was changed elsewhere. The list is now up to date.`;
  if (outcome === 'wrong-user') return 'Not saved: a different account is now signed in. Reload the page.';
  return 'Not saved: the request could not be read. Reload the page.';
}
