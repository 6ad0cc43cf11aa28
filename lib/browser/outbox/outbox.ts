// Sends operations to the server. Grading never waits for the network: each operation is stored, sent in order, and repeated until the
// server answers. Repeating is safe, also from several tabs, since each operation has its own id.
import { type Answer, cardIdOf, largestBatch, type Operation } from '#lib/sync/operation.ts';
import { answeredOf, unsentOf } from './operation-store.ts';

/** The server merges an operation that `waited`. It refuses any other if the card has changed since. */
export type Sent = Operation & { readonly waited: boolean };
export type Answered = Sent & { readonly answer: Answer };
/** One answer for each operation. `somebody-else`: another user is signed in, so the operations wait for their owner. */
export type Send = (batch: readonly Sent[]) => Promise<readonly Answer[] | 'somebody-else'>;
export type OutboxState = { readonly waiting: number; readonly failing: boolean; readonly foreign: boolean };
type Listener = (answered: readonly Answered[]) => void;

export const idle: OutboxState = { waiting: 0, failing: false, foreign: false };
const FIRST_RETRY_MS = 1_000;
const LONGEST_RETRY_MS = 15_000;

export class Outbox {
  state = idle;
  readonly #viewerId: string;
  readonly #send: Send;
  /** An operation stays here even if another tab sends it, because this page needs the answer too. */
  readonly #pending = new Map<string, Operation>();
  /** The operations that have not waited. */
  readonly #live = new Set<Operation>();
  readonly #listeners = new Set<Listener>();
  #sending: Promise<void> | null = null;
  #delayMs = FIRST_RETRY_MS;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(viewerId: string, send: Send) {
    this.#viewerId = viewerId;
    this.#send = send;
  }

  /** The listener is called whenever the state changes. */
  readonly subscribe = (listener: Listener): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** `isCurrent`: the page has its cards from the server, not from the stored copy. */
  push(operation: Operation, isCurrent: boolean): void {
    this.#load();
    // A merge gives the card a version that this page cannot know yet.
    const followsMerge = [...this.#pending.values()].some(
      (one) => !this.#live.has(one) && cardIdOf(one) === cardIdOf(operation),
    );
    if (isCurrent && !this.state.failing && !followsMerge) this.#live.add(operation);
    this.#pending.set(operation.reviewId, operation);
    unsentOf(this.#viewerId).add([operation]);
    void this.#start();
  }

  /** Sends what any tab has stored. Resolves when all is answered or a request has failed. */
  flush(): Promise<void> {
    this.#load();
    return this.#start();
  }

  #load(): void {
    for (const one of unsentOf(this.#viewerId).load()) {
      if (!this.#pending.has(one.reviewId)) this.#pending.set(one.reviewId, one);
    }
  }

  async #start(): Promise<void> {
    if (this.#pending.size === 0) return;
    clearTimeout(this.#timer);
    this.#report(this.state);
    this.#sending ??= this.#sendAll();
    await this.#sending;
  }

  #report(state: OutboxState, answered: readonly Answered[] = []): void {
    this.state = { ...state, waiting: this.#pending.size };
    for (const listener of this.#listeners) listener(answered);
  }

  async #sendAll(): Promise<void> {
    try {
      while (this.#pending.size > 0) {
        const batch = [...this.#pending.values()]
          .slice(0, largestBatch)
          .map((one) => ({ ...one, waited: !this.#live.delete(one) }));
        const answers = await this.#send(batch).catch(() => null);
        if (answers === 'somebody-else' || answers?.length !== batch.length)
          return this.#fail(answers === 'somebody-else');
        this.#settle(batch.map((one, at) => ({ ...one, answer: answers[at]! })));
      }
    } finally {
      this.#sending = null;
    }
  }

  #settle(answered: readonly Answered[]): void {
    answeredOf(this.#viewerId).add(answered);
    unsentOf(this.#viewerId).remove(answered);
    for (const { reviewId } of answered) this.#pending.delete(reviewId);
    this.#delayMs = FIRST_RETRY_MS;
    this.#report(idle, answered);
  }

  #fail(foreign: boolean): void {
    this.#live.clear();
    this.#report({ ...idle, failing: !foreign, foreign });
    if (foreign) return;
    this.#timer = setTimeout(() => this.flush(), this.#delayMs);
    this.#delayMs = Math.min(this.#delayMs * 2, LONGEST_RETRY_MS);
  }
}
