// Asks the site's language model, and keeps the learner's choice of whether it may read their words.
import type { AttemptToRead, ModelProgress, OfferedModel, QuestionToRead } from '#lib/practice/model/service.ts';
import { fetchJson } from './offline/fetch-json.ts';
import { outbox } from './outbox/outbox.ts';
import { save } from './save.ts';
import { makeSignal } from './storage/signal.ts';

const timeoutMs = 15_000;
const pollMs = 700;
/** About 20 seconds in which other learners have had all the slots. */
const maxBusyPolls = 30;

const offline: ModelProgress = { kind: 'failed', failure: 'offline' };

/** By model. The back button brings a page back with the choice that it had then. */
const choices = new Map<string, boolean>();
const choiceChanged = makeSignal();
export const subscribeToConsent = choiceChanged.subscribe;

const unsentChoice = (): { readonly modelId: string; readonly isAllowed: boolean } | undefined =>
  outbox.waiting().findLast((one) => one.kind === 'consent')?.input;

export function consentTo({ id, isAllowed }: OfferedModel): boolean | null {
  const unsent = unsentChoice();
  if (unsent) choices.set(unsent.modelId, unsent.isAllowed);
  return choices.get(id) ?? isAllowed;
}

export function chooseConsent({ id }: OfferedModel, isAllowed: boolean): void {
  choices.set(id, isAllowed);
  void save({ kind: 'consent', input: { modelId: id, isAllowed } });
  choiceChanged.emit();
}

export async function askModel(wanted: AttemptToRead | QuestionToRead): Promise<ModelProgress> {
  // The server goes by the choice that it has stored.
  if (unsentChoice()) await outbox.flush();
  if (unsentChoice()) return offline;
  const request = { method: 'POST', body: JSON.stringify(wanted), signal: AbortSignal.timeout(timeoutMs) };
  return (await fetchJson<ModelProgress>('/api/model', request)) ?? offline;
}

/** Asks until there is a reading or a failure. Null once `signal` has aborted. */
export async function waitForReading(wanted: AttemptToRead, signal: AbortSignal): Promise<ModelProgress | null> {
  // Only the first request is a retry, or each new failure would start another.
  for (let busyPolls = 0, asked = wanted; !signal.aborted; asked = { ...wanted, isRetry: undefined }) {
    const progress = await askModel(asked);
    if (signal.aborted) break;
    if (progress.kind !== 'waiting' && progress.kind !== 'busy') return progress;
    if (progress.kind === 'busy') busyPolls += 1;
    if (busyPolls === maxBusyPolls) return { kind: 'failed', failure: 'busy' };
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
  return null;
}
