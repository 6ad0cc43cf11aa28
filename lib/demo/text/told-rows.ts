// The engine's account of each step, in the words of the lesson.
import { type NarrationRow, rowsOf, type System, type Trace } from '#lib/lock/index.ts';
import { wordingOf } from '../wording.ts';
import { accessWordsOf } from './scene-words.ts';

/** `time` has its unit. */
export type ToldRow = NarrationRow & { readonly time: string };

export function toldRowsOf(system: System, trace: Trace): readonly ToldRow[] {
  const wording = wordingOf(system.scenario);
  const values = wording.showsCounter ? [] : accessWordsOf(system, trace).map(({ value }) => value);
  return rowsOf(trace, system, wording, values).map((row) => ({ ...row, time: wording.time(row.at) }));
}
