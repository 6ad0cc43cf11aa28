// A guest has no password, so their browser stores a proof beside the cookie. This gives a guest that proof, and opens
// their session again for it. The proof ends when the guest signs up.
import { z } from 'zod';
import { mergeGuest } from '#lib/node/server/account/merge-guest.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { isSignatureOf, signatureOf, startSession } from '#lib/node/server/session/session.ts';
import { findViewer, viewer } from '#lib/node/server/session/viewer.ts';
import { findProfile } from '#lib/node/store/users.ts';
import type { GuestReply } from '#lib/sync/me.ts';

const knownGuest = z.object({ id: z.string().min(1).max(80), proof: z.string().max(80).default('') });

async function findGuest({ id, proof }: z.output<typeof knownGuest>): Promise<GuestReply> {
  const who = await viewer();
  const claim = `guest ${id}`;
  const isSigned = isSignatureOf(claim, proof);
  const isProven = isSigned && (await findViewer({ userId: id, version: 0 }))?.guest;
  if (who && !who.guest) {
    if (isProven) await mergeGuest(id, who.id);
    return { kind: (await findProfile(id))?.guest ? 'left-behind' : 'signed-in' };
  }
  if (who?.id !== id) {
    if (!isProven) return { kind: isSigned && (await findProfile(id))?.guest === false ? 'signed-up' : 'lost' };
    // A save may have made a new guest since the cookie was lost.
    if (who) await mergeGuest(who.id, id);
    await startSession(id);
  }
  return { kind: 'found', proof: signatureOf(claim) };
}

export async function POST(request: Request): Promise<Response> {
  const posted = await postedJson(request, knownGuest, 1_000);
  return posted instanceof Response ? posted : Response.json(await findGuest(posted));
}
