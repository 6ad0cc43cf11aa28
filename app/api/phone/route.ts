// POST /api/phone: one device gets a code, and another previews and redeems it. The code is in the body, so no log of
// addresses has it.
import * as z from 'zod';
import { makePhoneCode, previewPhoneCode, redeemPhoneCode } from '#lib/node/server/account/phone-code.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { thisRequest } from '#lib/node/server/request/this-request.ts';
import { viewer, viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { phoneReachOf, thisMachine } from '#lib/node/settings/addresses.ts';
import { env } from '#lib/node/settings/schema.ts';
import type { PhoneOffer } from '#lib/sync/phone.ts';

const scan = { code: z.string(), pressId: z.uuid() };
const step = z.discriminatedUnion('kind', [
  // A browser sends `guestKey` only after a press, so a crawler makes no guest.
  z.object({ kind: z.literal('offer'), guestKey: z.uuid().optional() }),
  z.object({ kind: z.literal('preview'), ...scan }),
  z.object({ kind: z.literal('redeem'), ...scan, keepsPlan: z.boolean() }),
]);

export const POST = jsonRoute(async (request) => {
  const posted = await postedJson(request, step, 1_000);
  if (posted instanceof Response) return posted;
  const now = Date.now();
  if (posted.kind === 'preview') return previewPhoneCode(posted, now);
  if (posted.kind === 'redeem') return redeemPhoneCode(posted, now);
  const reach = phoneReachOf(env(), thisMachine(), request.headers.get('origin') ?? '');
  if (posted.guestKey && reach.kind === 'reachable') {
    const context = thisRequest();
    if (context) context.guestKey = posted.guestKey;
    await viewerOrGuest();
  }
  const who = await viewer();
  return { reach, code: await makePhoneCode(now), user: who && { id: who.id, guest: who.guest } } satisfies PhoneOffer;
});
