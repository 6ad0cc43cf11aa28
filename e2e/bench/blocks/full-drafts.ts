// The requests of a learner whose drafts are at all their limits.
import { maxDrafts } from '#lib/sync/draft.ts';
import { maxBatch } from '#lib/sync/operation.ts';
import type { Client } from './client.ts';
import { type Requests, type Setting, signingIn } from './requests.ts';

const length = maxDrafts.characters / maxDrafts.count;
const emptyValue = JSON.stringify({ text: '' });

/** With its share of the tombstones. A later `version` has more text, up to the limit at version 2. */
function draftOf(number: number, version: 1 | 2): object {
  const at = Date.UTC(2026, 0, version);
  const value = JSON.stringify({ text: ''.padEnd(length - emptyValue.length - 2 + version, 'The lease can end. ') });
  const writers = Array.from({ length: maxDrafts.tombstones / maxDrafts.count }, (_, tab) => `tab-${version}-${tab}`);
  const rows = [{ writer: 'open-tab', at, value }, ...writers.map((writer) => ({ writer, at, value: null }))];
  return { kind: 'draft', input: { name: `card.${number}`, rows } };
}

const batchOf = (first: number, version: 1 | 2): readonly object[] =>
  Array.from({ length: maxBatch.operations }, (_, at) => draftOf(first + at, version));

async function fullGuest({ newGuest }: Setting): Promise<{ readonly id: string; readonly client: Client }> {
  const guest = await newGuest();
  for (let first = 0; first < maxDrafts.count; first += maxBatch.operations) await guest.client.save(batchOf(first, 1));
  return guest;
}

const whenFull =
  (send: (client: Client, id: string) => Promise<unknown>): Requests[string] =>
  async (setting) => {
    const { client, id } = await fullGuest(setting);
    return () => send(client, id);
  };

export const draftRequests: Requests = {
  'drafts: one save': whenFull((client) => client.save(draftOf(0, 2))),
  'drafts: a full batch': whenFull((client) => client.save(batchOf(0, 2))),
  'drafts: one too many': whenFull((client) => client.save(draftOf(maxDrafts.count, 1), '"drafts-full"')),
  'drafts: reading all': whenFull((client) => client.send('/api/drafts')),
  'drafts: export': whenFull((client) => client.send('/api/export/data.json')),
  'drafts: signing in': async (setting) => signingIn((await fullGuest(setting)).client, setting.newVisitor()),
  'drafts: deletion': whenFull((client, id) => client.postForm('deleteAccount', { viewerId: id, current: 'delete' })),
};
