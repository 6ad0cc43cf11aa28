// Which Redis client a lock is written for. One program has one: a call in another client's way is a bug.
import type { ClientKind } from '../../runtime/host.ts';
import type { CodeModule } from './module.ts';
import type { LockProject } from './project.ts';

export const clientNames: Record<ClientKind, string> = {
  ioredis: 'ioredis',
  'node-redis': 'node-redis',
  'node-redis-3': 'node-redis 3',
  upstash: 'Upstash',
};

const packages: readonly (readonly [RegExp, ClientKind])[] = [
  [/ioredis|iovalkey/, 'ioredis'],
  [/^(redis|@redis\/client)$/, 'node-redis'],
  [/^@(upstash\/redis|vercel\/kv)/, 'upstash'],
];

/** How a key is set says most, since the lock has to be taken before anything else can go wrong. */
const styles: readonly (readonly [RegExp, ClientKind, number])[] = [
  [/['"`]nx['"`]\s*[,)\]]|\bdefineCommand\b/i, 'ioredis', 4],
  [/\bNX['"]?\s*(:\s*true|=\s*true)|\bcondition\s*:\s*['"]NX|\.(h?setNX|sendCommand)\(/, 'node-redis', 5],
  [/\bnx\s*(:|=)\s*true/, 'upstash', 5],
  [/\.(pExpire|evalSha|[ps]S?etEx|getSet|hSet|hGet|pTTL|isOpen)\b|\barguments\s*:/, 'node-redis', 2],
  [/\.eval(sha)?(<[^(]*>)?\(\s*(\w+|`[^`]*`|"[^"]*"|'[^']*')\s*,\s*\[/, 'upstash', 1],
  [/\.eval(sha)?\(\s*(\w+|`[^`]*`|"[^"]*"|'[^']*')\s*,\s*\d/, 'ioredis', 2],
  [/\.(SET|SETNX|DEL|EVAL|send_command|(set|setnx|del|eval)Async)\(/, 'node-redis-3', 6],
];

export const makesClient = ({ code }: CodeModule): boolean =>
  /\b(createClient|new \w*Redis\w*|Redis\.fromEnv)\(/.test(code);

export const importedBy = (modules: readonly CodeModule[]): readonly ClientKind[] =>
  packages.flatMap(([name, kind]) =>
    modules.some((one) => one.imports.some(({ path }) => name.test(path))) ? kind : [],
  );

/** The likeliest first. There are several only if the code leaves it open. */
export function clientKindsOf({ main, modules }: LockProject): readonly ClientKind[] {
  const all = modules.map(({ code }) => code).join('\n');
  const imported = [importedBy([main]), importedBy(modules)].find(({ length }) => length > 0) ?? [];
  const scoreIn = (code: string, kind: ClientKind): number =>
    styles.reduce((sum, [style, of, weight]) => sum + (of === kind && style.test(code) ? weight : 0), 0);
  const code = styles.some(([style]) => style.test(main.code)) ? main.code : all;
  // Code that loads several clients tries them in this order.
  if (imported.length > 1 && main.requires.includes('ioredis')) return imported;
  const kinds = imported.length > 0 ? imported : (Object.keys(clientNames) as ClientKind[]);
  const best = Math.max(...kinds.map((kind) => scoreIn(code, kind)));
  return kinds
    .filter((kind) => (best === 0 ? kind !== 'node-redis-3' : scoreIn(code, kind) === best))
    .map((kind) => (kind === 'node-redis' && imported.length > 0 && isVersion3(all) ? 'node-redis-3' : kind));
}

function isVersion3(code: string): boolean {
  const hasCallbacks =
    /promisify|Async\(|\bRedisClient\b(?!\s*[=(])|\.(set|setnx|get|del|eval)\([^;]{0,300}?,\s*(async\s*)?(function\b|\(?(e|err|error)\b[^;{]{0,100}=>|cb\b|callback\b)/i;
  const isNewer = /\.connect\(\)|\bRedisClientType\b|\bNX\s*:|\.setNX\(/.test(code);
  return (
    !isNewer &&
    (hasCallbacks.test(code.replace(/\b(redis_?[cC]lient|\w+RedisClient)\b/g, 'client')) || /\.setnx\(/.test(code))
  );
}
