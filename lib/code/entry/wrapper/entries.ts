// Lists the functions that may take the lock, the likeliest first, and those that may release it.
import { wordsOf } from '../../source/syntax.ts';
import { flattenParameters } from './arguments.ts';
import { type LockHolder, lockWords } from './holders.ts';
import type { LockFunction } from './preparations.ts';
import { type LockParameter, taskNames, workNames } from './roles.ts';

export type LockEntry = {
  /** Such as `JobMutex.acquire`. */
  readonly name: string;
  readonly holder: LockHolder;
  readonly take: LockFunction;
  readonly callback: LockParameter | undefined;
  /** Its name says that it runs its callback under the lock. */
  readonly wrapsWork: boolean;
  /** The likeliest first. */
  readonly releases: readonly LockFunction[];
  /** Below 0, it is taken only when it is asked for. */
  readonly rank: number;
};

export const releaseNames =
  /\b(release|unlock|un lock|free|dispose|leave|exit|drop|remove|clear|delete|del|done|end|finish|stop|close|give|relinquish|resign|liberar?)\b/;
const takeNames = /\b(acquire|aquire|accquire|lock|obtain|take|claim|enter|grab|hold|reserve|mutex|lease|adquirir)\b/;
const wrapNames =
  /\b(with|using|run|execute|exec|exclusive|exclusively|synchroni[sz]ed?|guard|guarded|protect|critical|under|wrap|do|locked)\b/;
const otherNames =
  /^(is|has|check|on)\b|\b(extend|renew|refresh|heartbeat|info|status|stats|cleanup|force|error|middleware)\b|^(try )?(update|prolong|touch) (lock|lease)$/;
/** Such as `lockKey`, which mostly makes a key. */
const partNames = /\b(ttl|key|name|owner|holder|options|script|cache|cached)\b/;
/** Several clients may hold these at once. */
export const sharedNames = /\b(read|reader|shared|semaphore|permit|rate|limiter)\b/;
const sets = /\bnx\b|setnx|\.(eval|evalsha|getset)\(/i;
const writes = /\.(p?set\w*|hset\w*|incr)\(/i;
const deletes = /\b(del|unlink|eval\w*|delex|getdel|p?expire)\w*\b/i;

const takesDescriptor =
  /\(\s*\w+\s*,\s*\w+\s*,\s*(\w+)[\s,]*\)\s*(?:=>|\{)(?=[\s\S]*\b\1\.value\b)(?=[\s\S]*(?:\b\1\.value\s*=[^=]|\.\.\.\1\b))/;
const takesMethod =
  /\(\s*(\w+)\s*,\s*_?(?:context|ctx)?[\s,]*\)\s*(?:=>|\{)(?=[\s\S]*\bfunction\b[\s\S]*\b\1\.(?:call|apply)\(this\b)/;

/** Null unless it is a decorator for methods, or returns one. The standard kind gets the method, not its descriptor. */
export function decoratorIn({
  body,
}: LockFunction): { readonly isStandard: boolean; readonly isItself: boolean } | null {
  const older = takesDescriptor.exec(body) ?? /\b(desc|prop)\w*\.value\s*=[^=]/i.exec(body);
  const found = older ?? takesMethod.exec(body);
  return found && { isStandard: !older, isItself: found.index === body.indexOf('(') };
}

export function entriesOf(holders: readonly LockHolder[]): readonly LockEntry[] {
  const all = holders.flatMap((holder) => holder.functions.map((take) => entryOf(holder, take, holders)));
  const ranked = all.toSorted((a, b) => b.rank - a.rank);
  // One function can be exported by itself and in an object.
  const same = (a: LockEntry, b: LockEntry): boolean =>
    a.name === b.name ||
    (a.take.body === b.take.body && a.take.name === b.take.name && b.holder.path === 'module.exports.default');
  return ranked.filter(
    (entry, at) => !ranked.slice(0, at).some((earlier) => earlier.take.line !== null && same(earlier, entry)),
  );
}

function entryOf(holder: LockHolder, take: LockHolder['functions'][number], holders: readonly LockHolder[]): LockEntry {
  const words = wordsOf(take.name);
  const callbacks = flattenParameters(take.parameters).filter(({ role }) => role === 'callback');
  const doubtOf = ({ name, isOptional }: LockParameter): number =>
    Number(isOptional) +
    (workNames.test(wordsOf(name)) || taskNames.test(name) ? 0 : 0.5) +
    (/key|name/i.test(name) ? 2 : 0);
  const [callback] = callbacks.toSorted((a, b) => doubtOf(a) - doubtOf(b));
  const isFactory = holders.some(({ preparations }) =>
    preparations.some((one) => one.variable && one.callee === take.callee),
  );
  const isWork = callback !== undefined && !callback.isOptional && !/^(cb|callback|done|next)$/.test(callback.name);
  const setsAndDeletes = writes.test(take.body) && /\.(del|unlink|eval)\w*\(/.test(take.body);
  const isAboutLocks =
    lockWords.test(`${holder.label} ${take.name}`) ||
    sets.test(take.body) ||
    setsAndDeletes ||
    /acquire|lock\w*\(/i.test(take.body);
  const wrapsWork =
    callback !== undefined &&
    isAboutLocks &&
    (wrapNames.test(words) || (isWork && (setsAndDeletes || /finally/.test(take.body))));
  const isTaking = /^(with|run|(try )?acquire)\b|\b(and|or) (lock|acquire|set)\b/.test(words);
  const isOther =
    !isTaking &&
    (otherNames.test(words) || releaseNames.test(words) || (partNames.test(words) && !sets.test(take.body)));
  const mayTake = sets.test(take.body) || (isAboutLocks && (words === 'default' || writes.test(take.body)));
  const base =
    isOther || isFactory || take.isPrivate
      ? -1
      : wrapsWork
        ? 100
        : takeNames.test(words) || (isAboutLocks && decoratorIn(take))
          ? 60
          : mayTake
            ? 30
            : -1;
  const isPrivate = /^_/.test(take.name) || /\b(internal|once|raw)\b/.test(words);
  const penalties = [
    take.isExported ? 0 : 45,
    isPrivate ? 20 : 0,
    /\b(multi|multiple|many|all|batch|locks)\b/.test(words) ? 15 : 0,
    sharedNames.test(wordsOf(`${holder.label} ${take.name}`)) ? 25 : 0,
    /\b(memory|local|fake|mock|noop)\b/.test(wordsOf(`${holder.label} ${take.name}`)) ? 25 : 0,
    /\b(acquire|lock)\b/.test(words) ? 0 : 3,
    words.split(' ').filter((word) => !/^(acquire|with|lock|redis|distributed)$/.test(word)).length,
  ];
  const rank = base < 0 ? base : Math.max(0, base - penalties.reduce((sum, one) => sum + one));
  const siblings = holder.functions.length > 1 || holder.path === '' ? holder.functions : (holders[0]?.functions ?? []);
  const name = holder.label ? (take.callee === holder.path ? holder.label : `${holder.label}.${take.name}`) : take.name;
  return { name, holder, take, callback, wrapsWork, releases: releasesFor(take, siblings), rank };
}

/** `acquireJobLock` goes with `releaseJobLock`. */
export function releasesFor(take: LockFunction, functions: readonly LockFunction[]): readonly LockFunction[] {
  const subjectOf = (name: string): readonly string[] =>
    wordsOf(name)
      .split(' ')
      .filter(
        (word) =>
          !takeNames.test(word) && !releaseNames.test(word) && !/^(try|get|set|with|retry|wait|async)$/.test(word),
      );
  const own = subjectOf(take.name);
  const distanceOf = (one: LockFunction): number => {
    const words = wordsOf(one.name);
    const other = subjectOf(one.name);
    const differences = [...own, ...other].filter((word) => !own.includes(word) || !other.includes(word)).length;
    const kind = /\b(release|un ?lock)\b/.test(words) ? 0 : releaseNames.test(words) ? 4 : 12;
    return (
      kind +
      differences +
      (/\b(force|all|expired|admin|unsafe)\b/.test(words) ? 20 : 0) +
      (/^_/.test(one.name) || one.isPrivate ? 3 : 0)
    );
  };
  const isRelease = (one: LockFunction): boolean =>
    one.name !== take.name &&
    (releaseNames.test(wordsOf(one.name)) ||
      (deletes.test(one.body) && /del|unlink/i.test(one.body) && !takeNames.test(wordsOf(one.name))));
  return functions.filter(isRelease).toSorted((a, b) => distanceOf(a) - distanceOf(b));
}
