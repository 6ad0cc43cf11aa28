// The second part of `npm run bench -- --review`: for each kind of request, the longest time in which the server
// answers no other, and the slowest grade of another learner meanwhile.
// Each request is sent once, since a first time is often the slowest.
import { setTimeout as sleep } from 'node:timers/promises';
import { FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { storeLearner, type Tables } from '../../support/site/stored-learner.ts';
import { showProgress } from '../measure/progress.ts';
import { buildSite, type SiteServer, withServer } from '../measure/server.ts';
import { type Client, clientOf } from './client.ts';
import { draftRequests } from './full-drafts.ts';
import { largeLearner, reviewsPerCard } from './large-learner.ts';
import { deckRequests, firstRequests, grade, type Requests, type Setting } from './requests.ts';

const deckSizes = [500, 5000] as const;
export const maxBlockMs = 200;

type BlockRow = { readonly name: string; readonly cpuMs: number; readonly blockMs: number; readonly waitMs: number };
type Series = { readonly cards: number; readonly rows: readonly BlockRow[]; readonly peakMb: number };
export type Blocks = { readonly first: Series; readonly decks: readonly Series[]; readonly drafts: Series };

async function settingOf({ address, database }: SiteServer, tables: Tables): Promise<Setting> {
  const weights = JSON.stringify(FSRS6_DEFAULT_WEIGHTS.map((weight) => weight * 0.99));
  const Fit = [{ weights, reviews: tables.ReviewLog!.length, lossBefore: 0.5, lossAfter: 0.4, at: new Date() }];
  const newGuest: Setting['newGuest'] = async (options) => {
    const learner = await storeLearner(database, { ...tables, ...(options?.hasFit && { Fit }) });
    return { id: learner.userId, client: clientOf(address, learner) };
  };
  return { learner: (await newGuest()).client, newVisitor: () => clientOf(address), newGuest };
}

const gradeEveryMs = 50;

/** The slowest of another learner's grades during `work`. Unlike a block, this includes the wait for a lock. */
async function slowestGrade(other: Client, work: Promise<unknown>): Promise<number> {
  const ended = work.then(() => true);
  let slowestMs = 0;
  while (!(await Promise.race([ended, sleep(gradeEveryMs, false)]))) {
    const start = performance.now();
    await other.save(grade);
    slowestMs = Math.max(slowestMs, performance.now() - start);
  }
  return slowestMs;
}

/** On a server of its own. `only` has parts of the names to measure; if it is empty, all are measured. */
async function measure(requests: Requests, cards: number, only: readonly string[]): Promise<Series> {
  const chosen = Object.entries(requests).filter(([name]) => !only[0] || only.some((part) => name.includes(part)));
  if (chosen.length === 0) return { cards, rows: [], peakMb: 0 };
  return withServer(async (server) => {
    const setting = await settingOf(server, largeLearner(Date.now(), cards));
    const other = setting.newVisitor();
    const rows: BlockRow[] = [];
    for (const [name, prepare] of chosen) {
      showProgress(name);
      const send = await prepare(setting);
      const before = await server.read('watch');
      const waitMs = await slowestGrade(other, send());
      const { cpuMs, blockMs } = await server.read();
      rows.push({ name, cpuMs: cpuMs - before.cpuMs, blockMs, waitMs });
    }
    return { cards, rows, peakMb: (await server.read()).peakMb };
  });
}

export async function benchOfBlocks(only: readonly string[]): Promise<Blocks> {
  buildSite();
  const first = await measure(firstRequests, deckSizes[0], only);
  const decks: Series[] = [];
  for (const cards of deckSizes) decks.push(await measure(deckRequests, cards, only));
  return { first, decks, drafts: await measure(draftRequests, deckSizes[0], only) };
}

const whole = (number: number): string => Math.round(number).toLocaleString('en');
const line = (name: string, cells: readonly string[]): string =>
  `  ${name.padEnd(28)}${cells.map((cell) => cell.padStart(15)).join('')}`;

function tableOf(title: string, all: readonly Series[]): readonly string[] {
  const { rows } = all[0]!;
  if (rows.length === 0) return [];
  const cells = (of: (series: Series) => readonly string[]): readonly string[] => all.flatMap(of);
  const times = ({ cpuMs, blockMs, waitMs }: BlockRow): readonly string[] =>
    [cpuMs, blockMs, waitMs].map((ms) => (ms > 0 ? `${whole(ms)} ms` : '–'));
  const lines = [
    ['', cells(({ cards }) => [`${whole(cards)} cards`, '', ''])],
    ['', cells(() => ['server CPU', 'longest block', 'slowest grade'])],
    ...rows.map(({ name }, at) => [name, cells((series) => times(series.rows[at]!))] as const),
    ['peak of memory', cells(({ peakMb }) => [`${whole(peakMb)} MB`, '', ''])],
  ] as const;
  return [[title, ...lines.map(([name, row]) => line(name, row).trimEnd())].join('\n')];
}

function verdictOf(all: readonly Series[]): readonly string[] {
  const [longest] = all.flatMap(({ rows }) => rows).toSorted((one, other) => other.blockMs - one.blockMs);
  if (!longest) return [];
  const verdict = `The limit of ${maxBlockMs} ms is ${longest.blockMs < maxBlockMs ? 'kept' : 'MISSED'}.`;
  return [`The longest block is ${whole(longest.blockMs)} ms (${longest.name}). ${verdict}`];
}

export const blocksTable = ({ first, decks, drafts }: Blocks): string =>
  [
    ...tableOf('The first requests after a start', [first]),
    ...tableOf(`A learner with own cards, and ${reviewsPerCard} reviews of each`, decks),
    ...tableOf('A learner at the limits of drafts', [drafts]),
    ...verdictOf([first, ...decks, drafts]),
  ].join('\n\n');
