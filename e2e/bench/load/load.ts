// `npm run bench -- --load`: the processor time and the rate of the production server, beside its peers in the same
// run. The cases take turns. Each run has a fixed number of requests, all on loopback, and the client shares the
// machine.
import { randomUUID } from 'node:crypto';
import { recallTable } from '#lib/node/course/cards.ts';
import { spread } from '../measure/rows.ts';
import { buildSite, withServer } from '../measure/server.ts';
import { type Case, casesOf, gradesPerEvening, maxConnections } from './cases.ts';
import { withPeers } from './peers.ts';

const warmUpRuns = 2;

type Sample = { readonly cpuMs: number; readonly perSecond: number };
type LoadRow = Sample & {
  readonly name: string;
  readonly connections: number;
  readonly overStatement: number;
  readonly overPage: number;
};
export type Load = {
  readonly rows: readonly LoadRow[];
  /** If all of them study in the same hour. */
  readonly learners: { readonly byGrades: number; readonly byEvenings: number };
  readonly firstSaveMs: Readonly<Record<string, ReturnType<typeof spread>>>;
};

async function measure({ server, times, each = 1, work }: Case, connections: number): Promise<Sample> {
  const [cpuBefore, start] = [await server.cpuMs(), performance.now()];
  let turns = 0;
  const connection = async (): Promise<void> => {
    while (turns < times) await work(turns++);
  };
  await Promise.all(Array.from({ length: connections }, connection));
  const perSecond = (times * each * 1000) / (performance.now() - start);
  return { cpuMs: ((await server.cpuMs()) - cpuBefore) / (times * each), perSecond };
}

async function rowsAt(
  cases: Readonly<Record<string, Case>>,
  connections: number,
  runs: number,
): Promise<readonly LoadRow[]> {
  const samples = new Map(Object.values(cases).map((one) => [one, [] as Sample[]]));
  for (let run = 0; run < warmUpRuns + runs; run += 1) {
    for (const [one, taken] of samples) taken.push(await measure(one, connections));
  }
  const median = (one: Case | undefined, of: keyof Sample): number =>
    spread(
      samples
        .get(one!)!
        .slice(warmUpRuns)
        .map((sample) => sample[of]),
    ).median;
  return [...samples.keys()].map((one) => {
    const cpuMs = median(one, 'cpuMs');
    const [overStatement, overPage] = [cpuMs / median(cases.statement, 'cpuMs'), cpuMs / median(cases.page, 'cpuMs')];
    return { name: one.name, connections, cpuMs, perSecond: median(one, 'perSecond'), overStatement, overPage };
  });
}

const cardIds = recallTable().map(({ id }) => id);
const operation = (fields: object): object => ({ ...fields, reviewId: randomUUID() });
const post = (address: string, operations: readonly object[]): Promise<Response> =>
  fetch(`${address}/api/reviews`, { method: 'POST', body: JSON.stringify({ viewerId: 'visitor', operations }) });
const keep = (cardId: string): object => operation({ kind: 'keep', input: { id: randomUUID(), cardId } });
const firstSaves: Readonly<Record<string, (address: string) => Promise<Response>>> = {
  'a grade': (address) => post(address, [operation({ kind: 'grade', grade: 3, cardId: cardIds[0], seenVersion: 0 })]),
  'the first three cards': (address) => post(address, cardIds.slice(0, 3).map(keep)),
};

/** A visitor's save as the very first request to a new server with an empty database. */
async function firstSaveMs(runs: number): Promise<Load['firstSaveMs']> {
  const times: Record<string, ReturnType<typeof spread>> = {};
  for (const [name, save] of Object.entries(firstSaves)) {
    const taken: number[] = [];
    for (let run = 0; run < runs; run += 1) {
      await withServer(async ({ address }) => {
        const start = performance.now();
        if (!(await (await save(address)).text()).includes('"saved"')) throw new Error(`${name} was not saved`);
        taken.push(performance.now() - start);
      });
    }
    times[name] = spread(taken);
  }
  return times;
}

export async function benchOfLoad(runs: number): Promise<Load> {
  buildSite();
  const rows = await withPeers((peers) =>
    withServer(async (site) => {
      const cases = await casesOf(site, peers, 2 * (warmUpRuns + runs));
      return [...(await rowsAt(cases, 1, runs)), ...(await rowsAt(cases, maxConnections, runs))];
    }),
  );
  const perHour = (name: string): number => 3600 * rows.findLast((row) => row.name === name)!.perSecond;
  const learners = { byGrades: perHour('a grade') / gradesPerEvening, byEvenings: perHour('an evening') };
  return { rows, learners, firstSaveMs: await firstSaveMs(runs) };
}

export function loadTable({ rows, learners, firstSaveMs: first }: Load): string {
  const whole = (number: number): string => Math.round(number).toLocaleString('en');
  const line = (name: string, ...cells: readonly string[]): string =>
    `  ${name.padEnd(26)}${cells.map((cell) => cell.padStart(13)).join('')}`;
  return [
    'The server under load. Its learners have three weeks of reviews and a plan; ratios are of processor time',
    line('', 'connections', 'server CPU', 'per second', '÷ statement', '÷ bare page'),
    ...rows.map(({ name, connections, cpuMs, perSecond, overStatement, overPage }) =>
      line(
        name,
        String(connections),
        `${cpuMs.toFixed(2)} ms`,
        whole(perSecond),
        overStatement.toFixed(1),
        overPage.toFixed(2),
      ),
    ),
    `\nLearners with ${gradesPerEvening} grades each, all in the same hour, at the rates of ${maxConnections} connections`,
    `  ${whole(learners.byEvenings)} with the pages, plan and offline copy of an evening; ${whole(learners.byGrades)} by their grades alone`,
    '\nThe first save on a fresh server',
    ...Object.entries(first).map(
      ([name, { median, min, max }]) => `  ${name}: ${whole(median)} ms (${whole(min)} … ${whole(max)})`,
    ),
  ].join('\n');
}
