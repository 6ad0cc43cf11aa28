// `npm run bench -- --load`: how fast the production server answers in a busy evening, on each database. The number of
// requests is fixed, all go to loopback, and the client and PostgreSQL share the machine.
import { maxBlockMs } from '../blocks/blocks.ts';
import { showProgress } from '../measure/progress.ts';
import { buildSite, withServer } from '../measure/server.ts';
import { arrivalHours, gatherCrowd, learnersPerEvening, playCrowd, playedSeconds, type Timing } from './crowd.ts';
import { eveningOf, eveningSeconds } from './evening.ts';
import { type PageTimes, pagesTable, timesOfPages } from './history.ts';
import { type Postgres, withPostgres } from './postgres.ts';
import { type RequestKind, secondsPerDraft } from './request.ts';
import { type Start, startTable, timesOfStart } from './start.ts';

/** For 95 % of saves. */
const maxSaveMs = 100;

type Times = { readonly count: number; readonly medianMs: number; readonly p95Ms: number; readonly maxMs: number };
type LoadRow = {
  readonly database: 'SQLite' | 'PostgreSQL';
  /** `saves` is the next three together. `drafts` includes the places in lessons. */
  readonly times: Readonly<Record<'saves' | 'graded' | 'drafts' | 'others' | 'pages' | 'data', Times>>;
  readonly blockMs: number;
  readonly cpuMs: number;
  readonly peakMb: number;
};
export type Load = Start & { readonly rows: readonly LoadRow[]; readonly pageMs: PageTimes };

function timesOf(timings: readonly Timing[], ...kinds: readonly RequestKind[]): Times {
  const sorted = timings.flatMap(({ kind, ms }) => (kinds.includes(kind) ? ms : [])).sort((one, other) => one - other);
  const percentile = (percent: number): number => sorted[Math.ceil((sorted.length * percent) / 100) - 1]!;
  return { count: sorted.length, medianMs: percentile(50), p95Ms: percentile(95), maxMs: percentile(100) };
}

function measure(postgres?: Postgres): Promise<LoadRow> {
  const database = postgres ? 'PostgreSQL' : 'SQLite';
  showProgress(`an evening on ${database}`);
  return withServer(async (server) => {
    const crowd = await gatherCrowd(server);
    await postgres?.settle();
    const before = await server.read('watch');
    const timings = await playCrowd(crowd);
    const { blockMs, cpuMs, peakMb } = await server.read();
    const times = {
      saves: timesOf(timings, 'save', 'graded', 'draft'),
      graded: timesOf(timings, 'graded'),
      drafts: timesOf(timings, 'draft'),
      others: timesOf(timings, 'save'),
      pages: timesOf(timings, 'page'),
      data: timesOf(timings, 'data'),
    };
    return { database, times, blockMs, cpuMs: cpuMs - before.cpuMs, peakMb };
  }, postgres?.url);
}

export async function benchOfLoad(runs: number): Promise<Load> {
  buildSite();
  const rows = [await measure(), await withPostgres(measure)].filter((row) => row !== null);
  showProgress('a long history, and fresh starts');
  return { rows, pageMs: await timesOfPages(), ...(await timesOfStart(runs)) };
}

const whole = (number: number): string => Math.round(number).toLocaleString('en');
const inMs = (ms: number): string => `${whole(ms)} ms`;
const line = (name: string, ...cells: readonly string[]): string =>
  `${name.padEnd(12)}${cells.map((cell) => cell.padStart(11)).join('')}`;
const against = (ms: number, maxMs: number): string =>
  `${inMs(ms)}. The limit of ${maxMs} ms is ${ms < maxMs ? 'kept' : 'MISSED'}.`;

const linesOf = ({ database, times, blockMs, cpuMs, peakMb }: LoadRow): readonly string[] => [
  `\n${line(database, 'requests', 'median', '95 %', 'slowest')}`,
  ...Object.entries(times).map(([name, { count, medianMs, p95Ms, maxMs }]) =>
    line(`  ${name}`, whole(count), ...[medianMs, p95Ms, maxMs].map(inMs)),
  ),
  `  95 % of saves (graded, drafts and others) answer within ${against(times.saves.p95Ms, maxSaveMs)}`,
  `  The longest block is ${against(blockMs, maxBlockMs)}`,
  `  The server used ${whole((100 * cpuMs) / (playedSeconds * 1000))} % of a core, and at most ${whole(peakMb)} MB.`,
];

export const loadTable = ({ rows, pageMs, ...start }: Load): string =>
  [
    `${whole(learnersPerEvening)} learners begin within ${arrivalHours} hours, and each studies for ${eveningSeconds / 60} minutes.`,
    `Each sends ${eveningOf(0, '').length} requests. These are ${playedSeconds} seconds from the middle of that evening, in real time.`,
    `A learner saves a draft every ${secondsPerDraft} seconds while typing, and a place at each screen of a lesson.`,
    ...(rows.length > 1 ? [] : ['PostgreSQL is not installed, so this shows SQLite alone.']),
    ...rows.flatMap(linesOf),
    `\n${pagesTable(pageMs)}`,
    `\n${startTable(start)}`,
  ].join('\n');
