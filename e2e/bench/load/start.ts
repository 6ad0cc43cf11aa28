// How long a new server with an empty database takes to listen, and then to answer a visitor's save.
import { randomUUID } from 'node:crypto';
import { recallTable } from '#lib/node/course/cards.ts';
import { type Spread, spread } from '../measure/rows.ts';
import { withServer } from '../measure/server.ts';

export type Start = { readonly startMs: Spread; readonly firstSaveMs: Readonly<Record<string, Spread>> };

const cardIds = recallTable().map(({ id }) => id);
const operation = (fields: object): object => ({ ...fields, reviewId: randomUUID() });
const post = (address: string, operations: readonly object[]): Promise<Response> =>
  fetch(`${address}/api/reviews`, { method: 'POST', body: JSON.stringify({ viewerId: 'visitor', operations }) });
const keep = (cardId: string): object => operation({ kind: 'keep', input: { id: randomUUID(), cardId } });
const firstSaves: Readonly<Record<string, (address: string) => Promise<Response>>> = {
  'a grade': (address) => post(address, [operation({ kind: 'grade', grade: 3, cardId: cardIds[0], seenVersion: 0 })]),
  'the first three cards': (address) => post(address, cardIds.slice(0, 3).map(keep)),
};

export async function timesOfStart(runs: number): Promise<Start> {
  const firstSaveMs: Record<string, Spread> = {};
  const starts: number[] = [];
  for (const [name, save] of Object.entries(firstSaves)) {
    const taken: number[] = [];
    for (let run = 0; run < runs; run += 1) {
      const launched = performance.now();
      await withServer(async ({ address }) => {
        const listening = performance.now();
        if (!(await (await save(address)).text()).includes('"saved"')) throw new Error(`${name} was not saved`);
        taken.push(performance.now() - listening);
        starts.push(listening - launched);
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
    'A fresh server and its first save',
    line('the start', startMs),
    ...Object.entries(firstSaveMs).map(([name, times]) => line(name, times)),
  ].join('\n');
