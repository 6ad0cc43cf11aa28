// Finds out whether the lock depends on something that every search keeps fixed, such as the host name, or on an
// event that no search has. Single runs change what the code has used for one process, and compare the result. They
// prove no bug: only the user knows whether that value can differ.
// - `os`, `process`, environment variables, `__dirname` and a stub's values get other texts, and the words that the
//   code compares them with. A setting also counts if the code crashes with every other value.
// - The date and the time zone change, and random numbers are very low or very high.
// - The work returns or throws with `null`, booleans and the code's own literals, or throws before it has a promise.
// - Events of the process, the client or a stub come before the call or during the work, and a renewal must go on. The
//   client's status turns to reconnecting once the work has begun.
// A key that is computed from a setting of `os` or `process`, a property of `globalThis` or the work's `name` counts
// whatever the runs show. A stub's function of the lock's name alone, such as `md5(name)`, is the same everywhere.
// A setting that all processes can share is only a condition, if it does no more than rename the lock.
// entry/fixed-arguments.ts does the same for the caller's arguments.
import { CodeError, type Ms, type NodeId } from '#lib/lock/index.ts';
import type { CodeFault } from '../question.ts';
import type { FixedKind, FixedValues, Variation } from '../runtime/variations.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';
import type { CodeProgram } from '../search/program.ts';
import { aside } from '../search/runner.ts';
import { scaleFor } from '../search/scale.ts';
import { type CodeTrial, leasesOf, releasesDuringWork, requestsOf, trial } from '../search/trial.ts';
import { comparedWordsIn, literalsIn } from '../source/compared-words.ts';
import { keySourcesIn } from '../source/key-sources.ts';
import { parseSource } from '../source/syntax.ts';
import { isOwnSource, isSharedSetting } from './shared-settings.ts';

/** The part of the lock that a variation changes. */
type Part = 'key' | 'grant' | 'renewal' | 'release';
/** `line` has a command for the lock that only the variation leads to. */
type Change = { readonly part: Part | 'unknown'; readonly line?: number | null };
/** `unclear`: the code has not run as usual, as with a setting that is no valid lease. `throws`: it has crashed. */
type Effect = Change | 'none' | 'unclear' | 'throws';

/** One passes for a number, a host name or a URL. They differ in each part that code may cut out. */
const otherTexts = ['30012', 'Web-7.eu.example', '41003', 'b9_X', 'https://node-2.example:8443/c'];
/** The sandbox's name for all variables together. */
const environment = 'process.env';
const maxComparedWords = 12;
const maxLiterals = 30;
/** The numbers are on either side of any likely threshold. */
const otherOutcomes = ['other-text', null, false, true, 0, -1, 2 ** 30];
const throwsAtOnce = 'whether the work throws before it returns a promise';
const maxSteps = 200;
/** So late that each client makes only one call. */
const retry = 2 ** 20;

const partWords: Record<Change['part'], string> = {
  key: 'uses a key that depends on',
  grant: 'takes the lock in a way that depends on',
  renewal: 'renews the lock in a way that depends on',
  release: 'releases the lock in a way that depends on',
  unknown: 'could not run with another value of',
};
const kindWords: Record<FixedKind, string> = {
  setting: 'which was the same in all processes',
  stub: 'which is not in the files and got a stub',
  status: 'which was always “ready”',
  clock: 'which the search did not vary',
  random: 'which the search did not vary',
  work: 'which the search did not vary',
  event: 'which never came during a call',
};

/** The words of a gap follow its place. `shared` has the settings that must be the same in all processes. */
export function fixedValueLimits(program: CodeProgram): { gaps: readonly CodeFault[]; shared: readonly string[] } {
  const { sandbox, lockKey, alone } = program;
  if (lockKey === null) return { gaps: [], shared: [] };
  const { text: code } = sandbox;
  const kinds = fixedValuesOf(sandbox);
  const { effectOf, effectInAll } = effectFinder(program, kinds);
  const changes = new Map<string, Change>();
  const crashes: string[] = [];
  /** Most values change nothing, so they are tried together, and a group is split only if it has an effect. */
  function tryGroup(variation: Variation): void {
    const { names } = variation;
    if (names.length === 0) return;
    const effect = effectOf(variation);
    if (effect === 'none') return;
    if (names.length > 1) {
      tryGroup({ ...variation, names: names.slice(0, names.length >> 1) });
      tryGroup({ ...variation, names: names.slice(names.length >> 1) });
    } else if (effect === 'throws') crashes.push(...names);
    if (typeof effect === 'string' || names.some((name) => changes.has(name))) return;
    // If no half has the effect, it takes several values together.
    const needed = names.reduce((rest, name) => {
      const others = rest.filter((one) => one !== name);
      return others.length > 0 && typeof effectOf({ ...variation, names: others }) !== 'string' ? others : rest;
    }, names);
    for (const name of needed) changes.set(name, effect);
  }
  const open = (...wanted: FixedKind[]): readonly string[] =>
    Object.keys(kinds).filter((name) => !changes.has(name) && wanted.some((kind) => kind === kinds[name]));
  const texts = [...otherTexts, ...comparedWordsIn(code).slice(0, maxComparedWords)];
  for (const [round, text] of texts.entries())
    tryGroup({ names: open('setting', 'stub', 'clock', 'random'), text, round });
  const objectNames = [...new Set(code.match(/(?<=\.)\w+(?=\??\.\w+\b(?!\())/g))];
  for (const value of new Set([...otherOutcomes, ...literalsIn(code).slice(0, maxLiterals)])) {
    for (const isWhole of [false, true]) {
      const names = open('work').filter((name) => name !== throwsAtOnce);
      tryGroup({ names, text: '', round: 0, outcome: { value, isWhole, objectNames } });
    }
  }
  for (const round of [0, 1]) tryGroup({ names: open('event'), text: '', round });
  for (const names of [open('status'), [throwsAtOnce]]) tryGroup({ names, text: '', round: 0 });

  // The code reads some values only when a setting is set.
  Object.assign(kinds, fixedValuesOf(sandbox));
  const lines = lockLinesOf(alone, lockKey);
  const file = parseSource(code);
  const sources = keySourcesIn(file, lines, 'sure');
  for (const name of open('setting')) {
    if (isAmong(sources, name)) changes.set(name, { part: 'key' });
    else if (crashes.filter((one) => one === name).length === texts.length) changes.set(name, { part: 'unknown' });
  }
  // No trial changes these.
  const isFixed = new RegExp(`^(global(This)?\\.(?!crypto$)\\w+|${sandbox.workName?.replaceAll('$', '\\$')}\\.name)$`);
  for (const name of sources.filter((one) => isFixed.test(one))) changes.set(name, { part: 'key' });

  // A stub's label begins with its module, which the code need not mention.
  const shown = (name: string): string =>
    kinds[name] === 'stub' ? name.replace(/^[\w-]+\./, (start) => (code.includes(start) ? start : '')) : name;
  const names = Object.keys(kinds).filter((name) => changes.get(name)?.part === 'key' && isSharedSetting(shown(name)));
  // No trial reaches a stub's default, or a branch for a rare value.
  let doubt: Change | undefined = keySourcesIn(file, lines, 'possible').some(isOwnSource) ? { part: 'key' } : undefined;
  for (const [round, text] of names.length > 0 ? texts.entries() : []) doubt ??= effectInAll({ names, text, round });
  for (const name of names) {
    // Setting it again moves it to the end, so that the headline names the host rather than the prefix beside it.
    changes.delete(name);
    if (doubt) changes.set(name, doubt);
  }

  return {
    gaps: [...changes].map(([name, { part, line }]) => ({
      line: part === 'unknown' ? null : (line ?? lines.at(part === 'release' ? -1 : 0) ?? null),
      words: `${partWords[part]} ${shown(name)}, ${kindWords[kinds[name] ?? 'setting']}`,
    })),
    shared: doubt ? [] : names.map((name) => shown(name).replace(/^process\.env\.|(?<=\w\)).*\(\)$/, '')),
  };
}

const wordsOf = (run: CodeTrial | null): readonly string[] =>
  run ? requestsOf(run).flatMap(({ calls }) => calls.flat()) : [];

const lockLinesOf = (run: CodeTrial, lockKey: string | null): readonly number[] =>
  requestsOf(run).flatMap(({ calls, line }) => (calls.flat().some((word) => word === lockKey) && line) || []);

/** Only a distinctive name counts without its object, as after `const { POD } = process.env`. */
function isAmong(sources: readonly string[], setting: string): boolean {
  const path = setting.replace('()', '');
  const short = /\.([A-Z\d_]+|hostname|argv)$/.exec(path)?.[1];
  return sources.some((one) => one === path || one === short);
}

/** If the code copies the whole environment, it may read any name in capitals from the copy, or PM2's `pm_id`. */
function fixedValuesOf(sandbox: Sandbox): FixedValues {
  const { [environment]: isCopied, ...used } = sandbox.fixedValues();
  const names = (isCopied && sandbox.text.match(/\b([A-Z][A-Z\d_]+|pm_id)\b/g)) || [];
  return { ...used, ...Object.fromEntries(names.map((name) => [`${environment}.${name}`, 'setting'])) };
}

type Effects = {
  /** In runs of two clients, only one has the variation, unless it has moved the lock to `key`. */
  effectOf(variation: Variation, key?: string): Effect;
  /** What the variation changes, apart from the lock's name, if all processes have it. */
  effectInAll(variation: Variation): Change | undefined;
};

function effectFinder(program: CodeProgram, kinds: FixedValues): Effects {
  const { sandbox, runner, lockKey, leases, renews } = program;
  const lease = Math.max(...leases);
  const { msPerTick } = scaleFor(lease);
  const leaseTicks = Math.ceil(lease / msPerTick);
  const short = { lockKey, msPerTick: 1, isOnTime: true, hold: 10, retry, until: retry, maxSteps };
  const plans = {
    alone: short,
    failing: { ...short, workFails: true },
    rival: { ...short, second: 2 },
    lateRelease: { ...short, msPerTick, second: leaseTicks + 2, hold: leaseTicks + 4 },
    long: { ...short, msPerTick, hold: 2 * leaseTicks },
  };
  let lastError = '';
  /** Null if the code cannot run like this. */
  function run(plan: keyof typeof plans, variation?: Variation, key = lockKey, client: NodeId = 'A'): CodeTrial | null {
    const variations = variation && (key === lockKey ? { [client]: variation } : { A: variation, B: variation });
    const varied = { ...sandbox, codeWith: (ttl: Ms) => sandbox.codeWith(ttl, variations) };
    const marks = sandbox.marks();
    try {
      return aside(varied, runner.ttl, (own) => trial(own, { ...plans[plan], lockKey: key }));
    } catch (error) {
      if (!(error instanceof CodeError)) throw error;
      sandbox.setMarks(marks);
      lastError = error.message;
      return null;
    }
  }
  const usual = {
    alone: run('alone'),
    failing: run('failing'),
    rival: run('rival'),
    lateRelease: run('lateRelease'),
    long: renews ? run('long') : null,
  };

  function effectOf(variation: Variation, key = lockKey): Effect {
    const varies = (...wanted: FixedKind[]): boolean =>
      variation.names.some((name) => wanted.some((kind) => kind === kinds[name]));
    if (!usual.alone?.events.leases.length) return 'unclear';
    const alone = run('alone', variation, key);
    if (!alone) return /^(Syntax|Type)Error/.test(lastError) ? 'throws' : 'unclear';
    const gains = (plan: keyof typeof plans, flaw: (one: CodeTrial) => boolean, client?: NodeId): boolean => {
      const before = usual[plan];
      if (!before || flaw(before)) return false;
      const after = run(plan, variation, key, client);
      return after !== null && flaw(after);
    };
    const part = 'release';
    if (variation.names.includes(throwsAtOnce)) return gains('failing', keepsLock) ? { part } : 'none';
    if (alone.events.beliefs.length === 0) return 'unclear';
    if (alone.events.leases.length === 0) return { part: requestsOf(alone).length > 0 ? 'key' : 'grant' };
    if (releasesDuringWork(alone) && !releasesDuringWork(usual.alone)) {
      const usualLines = lockLinesOf(usual.alone, lockKey);
      return { part, line: lockLinesOf(alone, key).find((line) => !usualLines.includes(line)) };
    }
    if (leasesOf(alone)[0] !== leasesOf(usual.alone)[0]) return 'unclear';
    if ((keepsLock(alone) && !keepsLock(usual.alone)) || gains('failing', keepsLock)) return { part };
    // Other settings are left out here, since any trial value may be too long for the time between two renewals.
    if ((varies('event', 'status') || key !== lockKey) && gains('long', losesLease)) return { part: 'renewal' };
    if (!varies('setting', 'stub')) return 'none';
    if (gains('rival', letsRivalIn, 'B')) return { part: 'grant' };
    return gains('lateRelease', deletesOthersLock) ? { part } : 'none';
  }

  function effectInAll(variation: Variation): Change | undefined {
    const key = wordsOf(run('alone', variation))[wordsOf(usual.alone).indexOf(lockKey ?? '')];
    const effect = effectOf(variation, key);
    if (typeof effect !== 'string') return effect;
    if (key === undefined || key === lockKey) return undefined;
    // The new key may have a part that the usual one lacks, such as the host name.
    const changeKey = (others: readonly string[]): boolean => {
      const words = wordsOf(run('alone', { ...variation, names: [...variation.names, ...others] }));
      if (words.includes(key)) return false;
      const half = others.length >> 1;
      return half === 0 ? words.length > 0 : changeKey(others.slice(0, half)) || changeKey(others.slice(half));
    };
    return changeKey(Object.keys(fixedValuesOf(sandbox))) ? { part: 'key' } : undefined;
  }
  return { effectOf, effectInAll };
}

const losesLease = ({ events }: CodeTrial): boolean => events.leases.some(({ ended }) => ended === 'expired');

const keepsLock = ({ trace, events }: CodeTrial): boolean =>
  trace.steps.length < maxSteps && events.leases.some(({ ended }) => ended !== 'released');

const deletesOthersLock = ({ events }: CodeTrial): boolean =>
  events.leases.some(({ ended }) => ended === 'deleted by another');

function letsRivalIn({ events }: CodeTrial): boolean {
  const [holder, rival] = events.beliefs;
  return holder !== undefined && rival !== undefined && rival.from < (holder.until ?? 0);
}
