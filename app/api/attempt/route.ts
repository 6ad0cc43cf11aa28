// Lets an open page catch up: with `id` it gives that attempt's interview, and without it the address of the latest
// answer to the question. Never makes a guest.
import * as z from 'zod';
import { questionIdSchema } from '#lib/node/server/practice/inputs.ts';
import { latestAnswerHrefOf, openInterview } from '#lib/node/server/practice/open-attempt.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { findAttempt, listAttempts } from '#lib/node/store/attempts.ts';
import { findDepth } from '#lib/node/store/plans.ts';

export const dynamic = 'force-dynamic';

const headers = { 'Cache-Control': 'private, no-store' };
const query = z.object({
  question: questionIdSchema,
  id: z
    .string()
    .regex(/^[\w-]{1,80}$/)
    .optional(),
});

async function find(userId: string, { question, id }: z.output<typeof query>): Promise<object> {
  if (!id) return { href: latestAnswerHrefOf(await listAttempts(userId, question)) };
  const attempt = await findAttempt(userId, question, id);
  return attempt ? { interview: openInterview(attempt, await findDepth(userId)) } : {};
}

export async function GET(request: Request): Promise<Response> {
  const { data } = query.safeParse(Object.fromEntries(new URL(request.url).searchParams));
  if (!data) return Response.json({ kind: 'bad-input' }, { status: 400, headers });
  const who = await viewer();
  return Response.json(who ? await find(who.id, data) : {}, { headers });
}
