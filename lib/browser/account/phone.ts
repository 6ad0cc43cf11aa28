// The browser's side of “Open on my phone”. These functions reject if the server does not answer, and are safe to call
// again.
import type { PhoneArrival, PhoneOffer, PhonePreview, PhoneRefusal } from '#lib/sync/phone.ts';
import { leaveEvening } from '../evening.ts';
import { refreshMe } from '../me.ts';
import { outbox } from '../outbox/outbox.ts';
import { browserUser, guestKey, isStoredGuest, lostGuestKey, visitor } from '../storage/browser-user.ts';
import { newId } from '../storage/id.ts';
import { readText, writeLocal, writeText } from '../storage/local-store.ts';
import { keepPlace, storedPlace } from '../storage/reading-place.ts';
import { findGuest, switchUser } from '../switch-user.ts';

const timeoutMs = 30_000;
const pressKey = 'fencepost-phone-press';

/** First opens a guest whose cookie is lost, and sends what waits, so that the server has all the work. */
async function post<Reply>(step: object): Promise<Reply> {
  const user = browserUser();
  if (isStoredGuest(user) && (await findGuest(user)) === 'unanswered') throw new Error('/api/guest did not answer');
  await outbox.flush();
  const body = JSON.stringify(step);
  const response = await fetch('/api/phone', { method: 'POST', body, signal: AbortSignal.timeout(timeoutMs) });
  if (!response.ok) throw new Error(`/api/phone answered ${response.status}`, { cause: response.status });
  return response.json();
}

/** Stored until a press has worked, so that a reload after a lost reply can repeat it. */
function pressId(): string {
  const id = readText(pressKey) ?? newId();
  writeText(pressKey, id);
  return id;
}

/** If a person has asked for the code, a visitor becomes a guest, whom the phone's progress can join. */
export async function fetchOffer(isAsked: boolean): Promise<PhoneOffer> {
  // Only a visitor keeps a key. A key that stayed would lead back to a guest who has left.
  const key = isAsked && (browserUser().id === visitor.id ? guestKey() : newId());
  const offer = await post<PhoneOffer>({ kind: 'offer', place: storedPlace(), ...(key && { guestKey: key }) });
  // A new guest needs their proof, since a move to HTTPS ends the cookie.
  if (isAsked) refreshMe();
  return offer;
}

export const previewCode = (code: string): Promise<PhonePreview | PhoneRefusal> =>
  post({ kind: 'preview', code, pressId: pressId() });

export async function redeemCode(code: string, keepsPlan: boolean): Promise<PhoneArrival | PhoneRefusal> {
  const reply = await post<PhoneArrival | PhoneRefusal>({
    kind: 'redeem',
    code,
    pressId: pressId(),
    keepsPlan,
    place: storedPlace(),
  });
  if (reply.kind !== 'carried') return reply;
  if (reply.place) keepPlace(reply.place.page, reply.place);
  leaveEvening();
  await switchUser({ id: reply.id, guest: reply.guest });
  // During the move, another tab can take this browser's guest for lost.
  writeLocal(lostGuestKey, null);
  writeLocal(pressKey, null);
  return reply;
}
