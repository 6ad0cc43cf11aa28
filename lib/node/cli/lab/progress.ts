// Reports the progress of a long search on stderr, so that --json output stays clean. A terminal shows one line that
// changes; a log gets a line now and then. Short searches report nothing.
import { Writable } from 'node:stream';
import type { SearchProgress } from '#lib/lock/index.ts';

export type ProgressReporter = {
  tell(line: string): void;
  /** For a result so far. A terminal shows it at once. A log never gets it, since it would stay above the answer. */
  announce(line: string): void;
  /** Leaves no half-written line behind. */
  done(): void;
};

type Screen = { readonly isTTY?: boolean | undefined; readonly columns?: number; write(text: string): unknown };

const screenEvery = 200;
const logEvery = 2000;

export function progressReporter(to: Screen, now: () => number): ProgressReporter {
  const every = to.isTTY ? screenEvery : logEvery;
  let last = now();
  let shown = false;
  function show(line: string): void {
    last = now();
    shown = true;
    // A line that wraps cannot be replaced.
    to.write(to.isTTY ? `\r\u001b[K${line.slice(0, (to.columns || 80) - 1)}` : `${line}\n`);
  }
  return {
    announce(line) {
      if (to.isTTY) show(line);
    },
    tell(line) {
      if (now() - last >= every) show(line);
    },
    done() {
      if (shown && to.isTTY) to.write('\r\u001b[K');
    },
  };
}

/** For programs that run the lab: it reports nothing. */
export const silent: ProgressReporter = progressReporter(
  new Writable({ write: (_chunk, _encoding, done) => done() }),
  () => 0,
);

export function progressWords({ states, depth, faults, queued }: SearchProgress): string {
  const n = (value: number) => value.toLocaleString('en-US');
  return `${n(states)} states, ${n(queued)} waiting, ${depth} moves deep, ${faults} ${faults === 1 ? 'fault' : 'faults'} so far`;
}
