import { nodeInterpreter } from '../interpreter.fixture.ts';
import type { LockFiles } from '../question.ts';
import { programOf, realTtl } from '../search/program.ts';
import { trial } from '../search/trial.ts';
import { CannotRun } from './obstacles.ts';
import { openLock } from './open-lock.ts';

const interpreter = await nodeInterpreter();
const filesOf = (files: string | LockFiles): LockFiles => (typeof files === 'string' ? { source: files } : files);

/** Pieces of right locks. They need the variables `redis`, `key` and `token`. */
export const take = "await redis.set(key, token, 'PX', 9000, 'NX')";
export const script = `"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"`;
export const drop = `await redis.eval(${script}, 1, key, token)`;
export const client = "import Redis from 'ioredis'; const redis = new Redis();";
export const fresh = 'const token = crypto.randomUUID();';
export const around = `${fresh} if (!(${take})) throw new Error('busy'); try { return await fn(); } finally { ${drop}; }`;

/** What two clients do if the second starts while the first works. */
export function behaviourOf(files: string | LockFiles) {
  const { sandbox, reading, takesContext } = openLock(interpreter, filesOf(files));
  try {
    const { runner, lockKey, leases, hasTokens, alone } = programOf(sandbox, realTtl);
    const second = (alone.events.beliefs[0]?.from ?? 0) + 1;
    const { events } = trial(runner, { lockKey, second, lease: leases[0] ?? realTtl });
    const [a, b] = events.beliefs;
    const workers = events.beliefs.map(({ who }) => who).join('');
    const ends = events.leases.map(({ ended }) => ended);
    const isRight = workers === 'AB' && (b?.from ?? 0) >= (a?.until ?? 0) && ends.every((end) => end === 'released');
    const commands = alone.actions.flatMap((one) => (one.do === 'redis' ? `${one.calls[0]?.[0]} ${one.line}` : []));
    return { ...reading, isRight, workers, ends, lease: leases[0], hasTokens, commands, takesContext };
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
