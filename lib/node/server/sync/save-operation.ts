// Checks and saves one operation of lib/sync/operation.ts. Unknown fields are ignored, since another release may have stored it.
import 'server-only';
import { z } from 'zod';
import { cardById } from '#lib/node/course/cards.ts';
import { appendEvent } from '../cards/reviews.ts';
import { type Viewer, viewerOrGuest } from '../session/viewer.ts';

const stamp = { reviewId: z.uuid(), at: z.int().optional().catch(undefined), waited: z.boolean().optional() };
const onCard = { ...stamp, cardId: z.string().min(1).max(80), seenVersion: z.int32().nonnegative() };

const schema = z.discriminatedUnion('kind', [
  z.object({ ...onCard, kind: z.literal('grade'), grade: z.literal([1, 2, 3, 4]) }),
  z.object({ ...onCard, kind: z.literal('undo'), undoes: z.uuid().optional() }),
  z.object({ ...onCard, kind: z.literal('aside') }),
  z.object({ ...stamp, kind: z.literal(['read', 'keep', 'answer', 'prediction', 'miss']), input: z.looseObject({}) }),
]);

/** A session ends after half a year without a visit, so an older time most likely comes from a wrong clock. */
const longestWaitMs = 180 * 86_400_000;

const believable = (at: number | undefined, now: number): number =>
  at === undefined || at > now || at < now - longestWaitMs ? now : at;

export async function saveOperation(
  who: Viewer | null,
  sent: unknown,
  now: number,
): Promise<{ readonly kind: string }> {
  const { data: operation } = schema.safeParse(sent);
  if (!operation) return { kind: 'bad-input' };
  const at = believable(operation.at, now);
  if ('input' in operation) {
    // Both load the lock engine, which grades do not need.
    if (operation.kind === 'miss')
      return (await import('../cards/save-miss.ts')).saveMiss(operation.input, operation.reviewId, at);
    const { lessonWorkAt } = await import('./work.ts');
    // Each action parses its own input.
    return lessonWorkAt(at, true)[operation.kind](operation.input as never);
  }
  if (!who && !cardById(operation.cardId)) return { kind: 'no-such-card' };
  const { id } = who ?? (await viewerOrGuest());
  return appendEvent(id, { ...operation, id: operation.reviewId, at }, now);
}
