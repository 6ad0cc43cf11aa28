// How long a new server with an empty database takes to listen, and then to answer a visitor's first request.
import { randomUUID } from 'node:crypto';
import { recallTable } from '#lib/node/course/cards.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { type Client, clientOf } from '../blocks/client.ts';
import { type Spread, spread } from '../measure/rows.ts';
import { withNewServer } from '../measure/server.ts';

export type Start = { readonly startMs: Spread; readonly firstSaveMs: Readonly<Record<string, Spread>> };

const cardIds = recallTable().map(({ id }) => id);
const keep = (cardId: string): object => ({ kind: 'keep', input: { id: randomUUID(), cardId } });

function answer(client: Client): Promise<unknown> {
  const { id: questionId, answers } = allQuestions()[0]!;
  const input = { id: randomUUID(), questionId, text: textOfAnswer(answers[0]!), seconds: 60 };
  return client.act('saveAnswer', input, '"saved"');
}

/** Each comes right after the home page, and so while the server is still warming up. */
const firstRequests: Readonly<Record<string, (client: Client) => Promise<unknown>>> = {
  'a card': (client) => client.send('/review'),
  'a grade': (client) => client.save({ kind: 'grade', grade: 3, cardId: cardIds[0], seenVersion: 0 }),
  'the first three cards': (client) => client.save(cardIds.slice(0, 3).map(keep)),
  'a verdict': answer,
};

export async function timesOfStart(runs: number): Promise<Start> {
  const firstSaveMs: Record<string, Spread> = {};
  const starts: number[] = [];
  for (const [name, request] of Object.entries(firstRequests)) {
    const taken: number[] = [];
    for (let run = 0; run < runs; run += 1) {
      const launched = performance.now();
      await withNewServer(async ({ address }) => {
        const client = clientOf(address);
        await client.send('/');
        const served = performance.now();
        await request(client);
        taken.push(performance.now() - served);
        starts.push(served - launched);
      });
    }
    firstSaveMs[name] = spread(taken);
  }
  return { startMs: spread(starts), firstSaveMs };
}

const line = (name: string, { median, min, max }: Spread): string =>
  `  ${name}: ${Math.round(median)} ms (${Math.round(min)} … ${Math.round(max)})`;

export const startTable = ({ startMs, firstSaveMs }: Start): string =>
  [
    'A fresh server and its first requests',
    line('the start, until the home page is served', startMs),
    ...Object.entries(firstSaveMs).map(([name, times]) => line(name, times)),
  ].join('\n');
