// The requests of a simulated learner's browser, without the browser: the site's own actions and routes, at the
// learner's time. The session is in the cookie jar of the open site.
import { randomUUID } from 'node:crypto';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import type { Receipt, Work } from '#lib/sync/operation.ts';
import { POST } from '../../../../../app/api/reviews/route.ts';
import { withRequest } from '../../request/this-request.ts';

export type Operation =
  | Work
  | {
      readonly kind: 'grade';
      readonly cardId: string;
      readonly grade: GradeNumber;
      readonly seenVersion: number;
      /** A lesson does not know the card's version, so its grade is merged by its time. */
      readonly waited?: true;
    };

const address = '127.0.0.1';

/** Actions and cookies read the clock themselves. */
async function atTime<Result>(now: number, work: () => Promise<Result>): Promise<Result> {
  const real = Date;
  globalThis.Date = new Proxy(real, {
    construct: (_, given) => Reflect.construct(real, given.length > 0 ? given : [now]),
    get: (_, name) => (name === 'now' ? () => now : Reflect.get(real, name)),
  });
  try {
    return await work();
  } finally {
    globalThis.Date = real;
  }
}

/** What a page reads. */
export const get = <Result>(now: number, read: () => Promise<Result>): Promise<Result> =>
  atTime(now, () => withRequest({ address, isReadOnly: true }, read));

export const act = <Result>(now: number, action: () => Promise<Result>): Promise<Result> =>
  atTime(now, () => withRequest({ address, isAction: true }, action));

/** Posts a form to an action, which has done its work if it redirects. */
export async function submit(
  now: number,
  fields: Readonly<Record<string, string | number>>,
  action: (form: FormData) => Promise<unknown>,
): Promise<void> {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.set(name, String(value));
  const reply = await act(now, () => action(form)).catch((error: Error) => error);
  if (!(reply instanceof Error)) throw new Error(`The form was refused: ${JSON.stringify(reply)}`);
  if (reply.message !== 'NEXT_REDIRECT') throw reply;
}

/** Sends work as the outbox does, and fails unless it is saved. */
export async function send(now: number, viewerId: string, operation: Operation): Promise<Receipt> {
  const operations = [{ reviewId: randomUUID(), at: now, waited: false, ...operation }];
  const body = JSON.stringify({ viewerId, operations });
  const request = new Request(`http://${address}/api/reviews`, { method: 'POST', body });
  const reply = await (await atTime(now, () => withRequest({ address }, () => POST(request)))).json();
  if (reply.answers?.[0].kind !== 'saved') throw new Error(`${body} was refused: ${JSON.stringify(reply)}`);
  return reply.answers[0];
}
