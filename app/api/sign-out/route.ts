// POST /api/sign-out: this device leaves. /api/auth/signout ends the sessions of all devices.
import * as z from 'zod';
import { signOutDevice } from '#lib/node/server/account/devices.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { dropSession, session } from '#lib/node/server/session/session.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import type { SignOutReply } from '#lib/sync/me.ts';

const body = z.object({ seen: z.enum(['last-device', 'other-device']).nullable() });

export async function POST(request: Request): Promise<Response> {
  const posted = await postedJson(request, body, 1_000);
  if (posted instanceof Response) return posted;
  const current = (await viewer()) && (await session());
  const warning = current && (await signOutDevice(current, posted.seen));
  if (current && !warning) await dropSession();
  return Response.json({ kind: warning ?? 'signed-out' } satisfies SignOutReply);
}
