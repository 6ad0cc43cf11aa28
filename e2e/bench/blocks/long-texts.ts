// The texts that cost the grader most, in each kind of request that takes a learner's words.
import { randomUUID } from 'node:crypto';
import { allCases } from '#lib/node/server/practice/mocks.ts';
import { maxInquiries, maxQuestion } from '#lib/practice/mock/asking.ts';
import { maxAnswer } from '#lib/practice/rubric.ts';
import { maxBatch } from '#lib/sync/operation.ts';
import type { Client } from './client.ts';

const questionId = 'transfer';
const opening = 'One database, so no distributed lock. Debit and credit go in one transaction.';
const conditions = (length = maxAnswer): string => `${opening} The debit is `.padEnd(length, 'where balance > 0 and ');

/** Returns the attempt's id. */
async function answer(client: Client, action: string, fields: object): Promise<string> {
  const id = randomUUID();
  await client.act(action, { id, seconds: 60, ...fields }, '"saved"');
  return id;
}

const moveOf = (attemptId: string, move: object): object => ({
  kind: 'move',
  input: { questionId, attemptId, id: randomUUID(), at: Date.now(), move },
});

export const longTexts: Readonly<Record<string, (client: Client) => Promise<unknown>>> = {
  async 'long text: conditions'(client) {
    const id = await answer(client, 'saveAnswer', { questionId, text: conditions() });
    await client.send(`/practice/${questionId}/${id}`);
  },
  'long text: short lines': (client) =>
    answer(client, 'saveAnswer', { questionId, text: opening.padEnd(maxAnswer, '\na') }),
  async 'long text: a reply'(client) {
    const id = await answer(client, 'saveAnswer', { questionId, text: opening });
    const { interview } = JSON.parse(String(await client.send(`/api/attempt?question=${questionId}&id=${id}`)));
    await client.save(moveOf(id, { kind: 'say', to: interview.whatIfs[0].gap, text: conditions() }));
  },
  async 'long text: too many repairs'(client) {
    const id = await answer(client, 'saveAnswer', { questionId, text: opening });
    const moves = Array.from({ length: maxBatch.operations }, (_, at) =>
      moveOf(id, { kind: 'repair', text: conditions(maxAnswer - at), basedOn: null }),
    );
    await client.save(moves, '"kept-as-draft"');
  },
  'long text: a mock'(client) {
    const inquiry = { text: ''.padEnd(maxQuestion, 'How many users, what load, and which database? ') };
    const caseKey = allCases.find((one) => one.questionId === questionId)!.key;
    return answer(client, 'saveMockDesign', {
      caseKey,
      inquiries: Array(maxInquiries).fill(inquiry),
      text: conditions(),
    });
  },
};
