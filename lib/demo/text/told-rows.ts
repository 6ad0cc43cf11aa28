// The engine's account of each step, in the words of the lesson.
import { type NarrationRow, rowsOf, type System, type Trace } from '#lib/lock/index.ts';
import { hasOwnStore, wordingOf } from '../wording.ts';
import { accessWordsOf } from './scene-words.ts';

/** `time` has its unit. */
export type ToldRow = NarrationRow & { readonly time: string };

export function toldRowsOf(system: System, trace: Trace): readonly ToldRow[] {
  const { time, say, name, token } = wordingOf(system.scenario);
  const accesses = hasOwnStore(system.scenario.words ?? {}) ? accessWordsOf(system, trace) : [];
  return rowsOf(trace, system).map((row) => {
    const values = accesses.filter(({ step }) => step === row.position - 1).map(({ value }) => value);
    const what = row.what.replace(/\b(reads|writes) \d+/g, (counted, verb: string) =>
      values.length === 0 ? counted : `${verb} “${values.shift()}”`,
    );
    return {
      ...row,
      time: time(row.at),
      who: row.who && name(row.who),
      what: say(what),
      token: row.token && token(row.token),
      broken: row.broken.map(({ property, words }) => ({ property, words: say(words) })),
    };
  });
}
