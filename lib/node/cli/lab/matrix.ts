// `lab matrix`: searches every lock with every fault. There is one worker for each core, since each cell is a search of
// its own.
import os from 'node:os';
import { Worker } from 'node:worker_threads';
import { ASKED, type CellResult, cells, experiment, MATRIX_FAULTS, matrixRows, textOf } from '#lib/lock/index.ts';
import { reportOf } from './check.ts';
import type { Flags, Print } from './flags.ts';
import type { ProgressReporter } from './progress.ts';
import { commandOf } from './settings/command.ts';

export type Solved = { readonly index: number; readonly answer: CellResult; readonly ms: number };

export async function matrix({ json }: Flags, print: Print, reporter: ProgressReporter): Promise<void> {
  const began = performance.now();
  const solved = await solveAll(reporter);
  const ms = Math.round(performance.now() - began);
  if (json) {
    print(JSON.stringify({ ms, cells: solved.map(toReport) }, null, 2));
    return;
  }
  show(solved, print);
  print(`${solved.length} cells in ${(ms / 1000).toFixed(1)} s.`);
}

async function solveAll(reporter: ProgressReporter): Promise<readonly Solved[]> {
  const all = cells();
  const solved: Solved[] = [];
  let next = 0;
  await Promise.all(
    Array.from({ length: Math.min(os.availableParallelism(), 8) }, () => {
      const worker = new Worker(new URL('./matrix.worker.ts', import.meta.url));
      return new Promise<void>((done, failed) => {
        const give = () => {
          if (next < all.length) worker.postMessage(next++);
          else worker.terminate().then(() => done(), failed);
        };
        worker.on('message', (one: Solved) => {
          solved.push(one);
          reporter.tell(`${solved.length} of ${all.length} cells`);
          give();
        });
        worker.on('error', failed);
        give();
      });
    }),
  );
  return solved.sort((a, b) => a.index - b.index);
}

function toReport({ answer, ms }: Solved) {
  const { row, lock, trouble, fenced, property } = answer;
  const cell = { row, lock, trouble, fencing: fenced ? 'on' : 'off', property };
  const command = commandOf(answer.choices, property);
  const asked = experiment(answer.choices, property);
  if (answer.kind === 'refused' || asked.kind === 'refused') {
    return {
      ...cell,
      kind: 'refused',
      why: answer.kind === 'refused' ? answer.why : '',
      command,
      choices: answer.choices,
    };
  }
  const { scenario: _name, ...report } = reportOf(asked.scenario, property, answer.verdict, ms);
  return { ...cell, ...report, command, choices: answer.choices };
}

const mark = { holds: 'holds', violated: 'BROKEN', unknown: 'unknown' } as const;

function show(solved: readonly Solved[], print: Print): void {
  for (const property of ASKED) {
    print(`\n${property}, without / with fencing`);
    print(`${''.padEnd(22)}${MATRIX_FAULTS.map((trouble) => trouble.padEnd(17)).join('')}`);
    for (const { row: name } of matrixRows()) {
      const row = MATRIX_FAULTS.map((trouble) =>
        [false, true]
          .map((fenced) => {
            const cell = solved.find(
              ({ answer: one }) =>
                one.row === name && one.trouble === trouble && one.fenced === fenced && one.property === property,
            );
            return cell?.answer.kind === 'searched' ? mark[cell.answer.verdict.kind] : '–';
          })
          .join(' / ')
          .padEnd(17),
      );
      print(`${name.padEnd(22)}${row.join('')}`);
    }
  }
  print(
    '\npartition: the work lasts as long as the partition, leases are renewed, and the isolated client keeps working',
  );
  print('(--hold 60 --renew third --on-lost ignore --recheck no); elsewhere it works for 5 ms under a lease of 30.');
  print('delayed message: without heartbeats (--renew none), as if the holder had stopped waiting for its write.');
  for (const { row, legend } of matrixRows()) if (legend !== null) print(`${row}: ${textOf(legend)}`);
  print('– means that the question does not apply; --json says why.');
}
