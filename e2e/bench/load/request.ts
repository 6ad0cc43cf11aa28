// The requests that an evening is made of.

import { randomUUID } from 'node:crypto';
import { shortPauseMs } from '#lib/browser/outbox/outbox.ts';
import { draftPauseMs } from '#lib/sync/draft.ts';
import type { Client } from '../blocks/client.ts';

/** `graded` saves words that the grader reads, `draft` saves a draft or a place, and `data` is JSON for a page. */
export type RequestKind = 'save' | 'graded' | 'draft' | 'page' | 'data';

export type EveningRequest = {
  /** Since the start of the evening. */
  readonly second: number;
  readonly kind: RequestKind;
  /** Later requests rely on it, so it is also sent if it comes before the played part. */
  readonly isNeeded?: true;
  send(client: Client): Promise<unknown>;
};

/** Computed when it is sent, if it depends on an earlier answer. */
type Lazy<Value> = Value | (() => Value);
const resolved = <Value>(lazy: Lazy<Value>): Value => (lazy instanceof Function ? lazy() : lazy);

/** An assumption about typing: the longer a pause has to be, the rarer it is. */
export const secondsPerDraft: number = (5 * draftPauseMs) / 1000;

export const get = (second: number, path: string): EveningRequest => ({
  second,
  kind: path.startsWith('/api/') ? 'data' : 'page',
  send: (client) => client.send(path),
});

export const read = <Body>(second: number, path: string, use: (body: Body) => void): EveningRequest => ({
  ...get(second, path),
  isNeeded: true,
  send: async (client) => use(JSON.parse(String(await client.send(path)))),
});

export const save = (second: number, operation: Lazy<object>, kind: RequestKind = 'save'): EveningRequest => ({
  second,
  kind,
  send: (client) => client.save(resolved(operation)),
});

/** Its reply brings the learner's marks, with those of this lesson. */
export const saveWithMarks = (second: number, operation: Lazy<object>, lesson = ''): EveningRequest => ({
  second,
  kind: 'save',
  send: (client) => client.save(resolved(operation), undefined, { lesson }),
});

export const getDrafts = (second: number, prefix: string): EveningRequest => ({
  second,
  kind: 'data',
  send: (client) => client.send(`/api/drafts?from=${encodeURIComponent(prefix)}`),
});

/** Null deletes the draft. */
export function saveDraft(second: number, name: string, writer: string, value: object | null): EveningRequest {
  const rows = [{ writer, at: Date.now() + Math.round(second * 1000), value: value && JSON.stringify(value) }];
  return save(second, { kind: 'draft', input: { name, rows } }, 'draft');
}

/** A field saves its growing text at each pause, and deletes it once the text is sent at `end`. */
export function typing(start: number, end: number, name: string, text: string): readonly EveningRequest[] {
  const writer = randomUUID();
  const pauses = Math.floor((end - start) / secondsPerDraft);
  const drafts = Array.from({ length: pauses }, (_, at) => {
    const seconds = (at + 0.5) * secondsPerDraft;
    return saveDraft(start + seconds, name, writer, {
      text: text.slice(0, (text.length * (at + 1)) / pauses),
      seconds,
    });
  });
  return [...drafts, saveDraft(end + shortPauseMs / 1000, name, writer, null)];
}
