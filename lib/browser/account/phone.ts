// The browser's side of “Open on my phone”. These functions reject if the server does not answer, and are safe to call
// again.
import type { PhoneArrival, PhoneOffer, PhonePreview, PhoneRefusal } from '#lib/sync/phone.ts';
import { forgetPerson } from '../hand-over.ts';
import { refreshMe } from '../me.ts';
import { outbox } from '../outbox/outbox.ts';
import { browserUser, guestKey, lostGuestKey, visitor } from '../storage/browser-user.ts';
import { newId } from '../storage/id.ts';
import { readText, writeLocal, writeText } from '../storage/local-store.ts';
import { resetTabs } from '../storage/tab-reset.ts';
import { followServer, sendWaitingWork, switchUser } from '../switch-user.ts';

const timeoutMs = 30_000;
const pressKey = 'fencepost-phone-press';

async function post<Reply>(step: object): Promise<Reply> {
  await sendWaitingWork();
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
  const offer = await post<PhoneOffer>({ kind: 'offer', ...(key && { guestKey: key }) });
  // A visitor's drafts and place are sent only once the browser knows its user.
  if (offer.user) await followServer(offer.user, refreshMe);
  await outbox.flush();
  if (isAsked) refreshMe();
  return offer;
}

export const previewCode = (code: string): Promise<PhonePreview | PhoneRefusal> =>
  post({ kind: 'preview', code, pressId: pressId() });

export async function redeemCode(code: string, keepsPlan: boolean): Promise<PhoneArrival | PhoneRefusal> {
  const wasVisitor = browserUser().id === visitor.id;
  const reply = await post<PhoneArrival | PhoneRefusal>({ kind: 'redeem', code, pressId: pressId(), keepsPlan });
  if (reply.kind !== 'carried') return reply;
  // The code may be another person's.
  await forgetPerson(browserUser().id);
  resetTabs({ exceptThis: true });
  const user = { id: reply.id, guest: reply.guest };
  // A save may have made a guest while the reply was on its way. Only their proof leads to that work.
  if (wasVisitor && browserUser().proof) await followServer(user, refreshMe);
  else await switchUser(user);
  // During the move, another tab can take this browser's guest for lost.
  writeLocal(lostGuestKey, null);
  writeLocal(pressKey, null);
  return reply;
}
