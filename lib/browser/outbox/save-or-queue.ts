// Saves work in a lesson through its server action, or leaves it in the outbox if the server does not answer.
import type { Answer, LessonWork } from '#lib/sync/operation.ts';
import { browserUser, visitor } from '../storage/browser-user.ts';
import { newId } from '../storage/id.ts';
import { serverTime } from '../storage/server-time.ts';
import { answeredOf, unsentOf } from './operation-store.ts';

const PATIENCE_MS = 5_000;
/** A second request during a visitor's first would make a second guest. */
const VISITOR_PATIENCE_MS = 30_000;
/** For the same reason, each request waits for the one before. */
let previous: Promise<unknown> = Promise.resolve();

export async function saveOrQueue<Work extends LessonWork, Result extends { readonly kind: string }>(
  work: Work,
  action: (input: Work['input']) => Promise<Result>,
): Promise<Result | { readonly kind: 'saved' }> {
  const { id } = browserUser();
  const operation = { ...work, reviewId: newId(), at: serverTime() };
  const waiting = new AbortController();
  const givenUp = new Promise<null>((resolve) =>
    setTimeout(resolve, id === visitor.id ? VISITOR_PATIENCE_MS : PATIENCE_MS, null),
  );
  const queue = (): void => unsentOf(id).add([operation]);
  // On a network that hangs, the learner may leave first.
  window.addEventListener('pagehide', queue, { signal: waiting.signal });
  const outcome = Promise.race([previous.then(() => action(work.input)).catch(() => null), givenUp]);
  previous = outcome;
  const result = await outcome;
  waiting.abort();
  if (result) answeredOf(id).add([{ ...operation, answer: result as Answer }]);
  else queue();
  return result ?? { kind: 'saved' };
}
