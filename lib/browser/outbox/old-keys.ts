// Moves the work that the queues of 41f25f4 and earlier releases left in this browser into the outbox.
import type { WorkInputs } from '#lib/sync/operation.ts';
import { browserUser } from '../storage/browser-user.ts';
import { tonightKey } from '../storage/evening-script.ts';
import { newId } from '../storage/id.ts';
import { localKeys, readLocal, writeLocal } from '../storage/local-store.ts';
import { answered, isWhole, type OutboxEntry, unsent } from './operation-store.ts';

const listIn = <Item>(value: unknown): readonly Item[] => (Array.isArray(value) ? value.filter(Boolean) : []);

/** A key named its user, perhaps with a number after it, and held a list. */
function moveOperations(prefix: string, store: typeof unsent): void {
  for (const key of localKeys(prefix)) {
    const [owner] = key.slice(prefix.length).split(' ');
    const list = listIn<{ reviewId?: unknown }>(readLocal(key));
    store.add(list.map(({ reviewId: id, ...rest }) => ({ ...rest, id, owner }) as OutboxEntry).filter(isWhole));
    if (store.isDurable()) writeLocal(key, null);
  }
}

/** A tab kept its quiz round, with the answers that it could not send. */
function moveRound(key: string): void {
  const { asked, answers } = Object(readLocal(key, 'sessionStorage'));
  const ids = String(asked).split(',');
  for (const [at, { id, given, sureness, kept }] of listIn<WorkInputs['answer'] & { kept: boolean }>(
    answers,
  ).entries()) {
    const input = { id, quizId: String(ids[at]).split(' ')[0]!, given, ...(sureness !== undefined && { sureness }) };
    if (!kept) unsent.add([{ kind: 'answer', input, id: newId(), owner: browserUser().id }]);
  }
  if (unsent.isDurable()) writeLocal(key, null, 'sessionStorage');
}

export function moveOldKeys(): void {
  moveOperations('fencepost-answered-', answered);
  moveOperations('fencepost-outbox-', unsent);
  moveRound('fencepost-round');
  for (const key of localKeys('fencepost.note.')) {
    const { viewerId: owner, ...input } = (readLocal(key) ?? {}) as WorkInputs['note'] & { viewerId?: string };
    if (owner) unsent.add([{ kind: 'note', input, id: newId(), owner }]);
    if (unsent.isDurable()) writeLocal(key, null);
  }
  const { unsent: steps, ...tonight } = (readLocal(tonightKey) ?? {}) as { unsent?: unknown };
  if (!steps) return;
  const owner = browserUser().id;
  unsent.add(listIn<WorkInputs['step']>(steps).map((input) => ({ kind: 'step', input, id: newId(), owner })));
  if (unsent.isDurable()) writeLocal(tonightKey, tonight);
}
