import path from 'node:path/posix';
import { nodeInterpreter } from '../interpreter.fixture.ts';
import type { LockFiles } from '../question.ts';
import { realTtl } from '../search/program.ts';
import { runnerOf } from '../search/runner.ts';
import { leasesOf, requestsOf, trial } from '../search/trial.ts';
import { parseSource } from '../source/syntax.ts';
import { importsOf } from './files/imports.ts';
import { CannotRun } from './obstacles.ts';
import { openLock } from './open-lock.ts';

const interpreter = await nodeInterpreter();

/** Links each relative import to the given file of that name, as the terminal does for files on a disk. */
export function filesOf(files: string | LockFiles): LockFiles {
  if (typeof files === 'string') return { source: files };
  const { source, imported = {} } = files;
  const stemOf = (file: string): string => file.replace(/(\/index)?\.[jt]s$/, '');
  const links = Object.entries({ '': source, ...imported }).map(([from, text]) => {
    const names = importsOf(parseSource(text))
      .map((one) => one.path)
      .filter((name) => name.startsWith('.'));
    const fileOf = (name: string) =>
      Object.keys(imported).find((one) => stemOf(one) === stemOf(path.join(path.dirname(from), name)));
    return [from, Object.fromEntries(names.map((name) => [name, fileOf(name)]))];
  });
  return { ...files, links: Object.fromEntries(links) };
}

/** Pieces of right locks. They need the variables `redis`, `key` and `token`. */
export const take = "await redis.set(key, token, 'PX', 9000, 'NX')";
export const script = `"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"`;
export const drop = `await redis.eval(${script}, 1, key, token)`;
export const client = "import Redis from 'ioredis'; const redis = new Redis();";
export const fresh = 'const token = crypto.randomUUID();';
export const around = `${fresh} if (!(${take})) throw new Error('busy'); try { return await fn(); } finally { ${drop}; }`;

/** What two clients do if the second starts while the first works. */
export function behaviourOf(files: string | LockFiles) {
  const { sandbox, reading, wrapper } = openLock(interpreter, filesOf(files));
  const { takesContext } = sandbox;
  try {
    const runner = runnerOf(sandbox, realTtl);
    const timing = { msPerTick: 10, lease: 3000, hold: 5, maxSteps: 80 };
    const alone = trial(runner, { ...timing, lockKey: null });
    const requests = requestsOf(alone);
    const lockKey = requests.find(({ calls }) => calls[0]?.[0]?.startsWith('SET'))?.calls[0]?.[1] ?? null;
    const both = trial(runner, { ...timing, lockKey, second: (alone.events.beliefs[0]?.from ?? 0) + 1 });
    const { events } = both;
    const [a, b] = events.beliefs;
    const workers = events.beliefs.map(({ who }) => who).join('');
    const ends = events.leases.map(({ ended }) => ended);
    const isRight = workers === 'AB' && (b?.from ?? 0) >= (a?.until ?? 0) && ends.every((end) => end === 'released');
    const commands = requests.map(({ calls, line }) => `${calls[0]?.[0]} ${line}`);
    const hasTokens = a?.fence !== 0;
    return { ...reading, isRight, workers, ends, lease: leasesOf(both)[0], hasTokens, commands, takesContext, wrapper };
  } finally {
    sandbox.close();
  }
}

export function refusalOf(files: string | LockFiles): CannotRun {
  try {
    const { sandbox, reading } = openLock(interpreter, filesOf(files));
    sandbox.close();
    throw new Error(`It runs with ${reading.entry}.`);
  } catch (error) {
    if (error instanceof CannotRun) return error;
    throw error;
  }
}
