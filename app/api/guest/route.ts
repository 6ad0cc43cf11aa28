// POST /api/guest: gives a guest the proof that their browser stores, and opens their session again for it.
import * as z from 'zod';
import { countDevice, joinSession, signOutDevice } from '#lib/node/server/account/devices.ts';
import { proofOf, provenSession } from '#lib/node/server/account/guest-proof.ts';
import { mergeGuest } from '#lib/node/server/account/merge-guest.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { type DeviceSession, hasDeclinedGuest, session } from '#lib/node/server/session/session.ts';
import { wasSignedOut } from '#lib/node/server/session/sign-outs.ts';
import { findViewer, type Viewer, viewer } from '#lib/node/server/session/viewer.ts';
import { findProfile } from '#lib/node/store/users.ts';
import { findSurvivor, isStaying } from '#lib/node/store/whole-user/departures.ts';
import type { GuestReply } from '#lib/sync/me.ts';

const knownGuest = z.object({ id: z.string().min(1).max(80), proof: z.string().max(80).default('') });

/** Why a guest does not open. `ended` is the session that this browser had with them. */
async function explain(guestId: string, ended: DeviceSession | null, who: Viewer | null): Promise<GuestReply> {
  const id = await findSurvivor(guestId);
  if (id === who?.id) return { kind: 'signed-in' };
  const user = (await isStaying(id)) ? await findProfile(id) : null;
  const signOut = ended && (await wasSignedOut(ended, Date.now())) ? { isSignedOut: true } : null;
  if (ended && user && !user.guest) return { kind: 'signed-up', ...(id !== guestId && { next: { id } }), ...signOut };
  if (signOut || !who || who.guest) return { kind: 'lost', ...signOut };
  if (!user) return { kind: 'signed-in' };
  return { kind: user.guest ? 'left-behind' : 'signed-up' };
}

async function findGuest({ id, proof }: z.output<typeof knownGuest>): Promise<GuestReply> {
  const who = await viewer();
  const cookie = await session();
  const hasCookie = who?.guest && (id === who.id || (await findSurvivor(id)) === who.id);
  const opens = hasCookie ? cookie : await provenSession(id, proof);
  const guest = await findViewer(opens);
  if (!opens || !guest?.guest) return explain(id, opens ?? (cookie?.userId === id ? cookie : null), who);
  if (who && !who.guest) {
    if (!(await hasDeclinedGuest())) await mergeGuest(guest.id, who.id);
    return explain(id, opens, who);
  }
  // A reply that sets the same cookie again could arrive after a sign-in, and undo it.
  const joined = hasCookie && opens.userId === guest.id ? guest : await joinSession(opens);
  if (!joined) return explain(id, opens, null);
  if (hasCookie) await countDevice(opens);
  // A save has made a new guest since the cookie was lost. Their cookie must not outlive this device's sign-out.
  else if (who && cookie && cookie.device !== opens.device) await signOutDevice(cookie, 'last-device');
  const next = { id: joined.id, proof: proofOf(joined.id, opens.device) };
  return { kind: 'found', proof: proofOf(id, opens.device), ...(next.id !== id && { next }) };
}

export async function POST(request: Request): Promise<Response> {
  const posted = await postedJson(request, knownGuest, 1_000);
  return posted instanceof Response ? posted : Response.json(await findGuest(posted));
}
