// Which Redis client a lock is written for. One program has one: a call in another client's way is a bug. The imports
// decide, then the project's dependencies, and only then the style of the calls.

import type { ClientKind } from '../../runtime/host.ts';
import { calleeOf } from '../../source/calls.ts';
import { childrenOf, nodesIn, textOf } from '../../source/syntax.ts';
import type { CodeModule } from './module.ts';
import type { LockProject } from './project.ts';

export const clientNames: Record<ClientKind, string> = {
  ioredis: 'ioredis',
  'node-redis': 'node-redis',
  upstash: 'Upstash',
};
const allKinds = Object.keys(clientNames) as readonly ClientKind[];

const packages: Record<ClientKind, readonly string[]> = {
  ioredis: ['ioredis', 'iovalkey', '@nestjs-modules/ioredis'],
  'node-redis': ['redis', '@redis/client'],
  upstash: ['@upstash/redis', '@vercel/kv'],
};

/** The clients among these packages or imports. */
export const clientsAmong = (paths: readonly string[]): readonly ClientKind[] =>
  allKinds.filter((kind) => packages[kind].some((name) => paths.some((path) => `${path}/`.startsWith(`${name}/`))));

export const importedBy = (modules: readonly CodeModule[]): readonly ClientKind[] =>
  clientsAmong(modules.flatMap(({ imports }) => imports.flatMap(({ path, file }) => (file ? [] : path))));

/** These match a whole sign of `signsOf`. How a key is set says most, since the lock is taken before all else. */
const styles: readonly (readonly [RegExp, ClientKind, number])[] = [
  [/^(argument nx|member defineCommand)$/i, 'ioredis', 4],
  [/^(option NX|value NX|member (NX|h?setNX|sendCommand))$/, 'node-redis', 5],
  [/^(option|member) nx$/, 'upstash', 5],
  [/^(member (pExpire|evalSha|setEx|pSetEx|getSet|hSet|hGet|pTTL|isOpen)|option arguments)$/, 'node-redis', 2],
  [/^call eval(sha)? ArrayExpression$/, 'upstash', 1],
  [/^call eval(sha)? Number$/, 'ioredis', 2],
  [/^call (SET|SETNX|DEL|EVAL|send_command|(set|setnx|del|eval)Async) /, 'node-redis', 6],
];

/** A few words for each node of the syntax tree that can show a style. A call comes with its second argument's kind. */
function signsOf(module: CodeModule): readonly string[] {
  return nodesIn(module.top, /^((Template)?String|Property(Name|Definition)|CallExpression)$/).flatMap((node) => {
    if (node.name === 'CallExpression')
      return `call ${calleeOf(module, node)} ${childrenOf(node.getChild('ArgList'))[3]?.name}`;
    if (node.name === 'PropertyName') return `member ${textOf(module, node)}`;
    const text = node.name === 'PropertyDefinition' ? textOf(module, node) : textOf(module, node).slice(1, -1);
    const place = node.parent?.name;
    if (place === 'Property') return `${node.prevSibling ? 'value' : 'option'} ${text}`;
    return place === 'ArgList' || place === 'ArrayExpression' ? `argument ${text}` : [];
  });
}

export const makesClient = (module: CodeModule): boolean =>
  nodesIn(module.top, /^(Call|New)Expression$/).some((node) => {
    const name = calleeOf(module, node);
    return node.name === 'NewExpression' ? name.includes('Redis') : name === 'createClient' || name === 'fromEnv';
  });

function possibleKindsOf({ main, modules, dependencies }: LockProject): readonly ClientKind[] {
  const named = [importedBy([main]), importedBy(modules), clientsAmong(dependencies)];
  return named.find(({ length }) => length > 0) ?? allKinds;
}

/** The likeliest first. There are several only if the code leaves it open. */
export function clientKindsOf(project: LockProject): readonly ClientKind[] {
  const { main, modules } = project;
  const kinds = possibleKindsOf(project);
  // Code that loads several clients tries them in this order.
  if (kinds.length === 1 || main.requires.includes('ioredis')) return kinds;
  const stylesIn = (signs: readonly string[]) => styles.filter(([style]) => signs.some((sign) => style.test(sign)));
  const own = stylesIn(signsOf(main));
  const found = own.length > 0 ? own : stylesIn(modules.flatMap(signsOf));
  const scoreOf = (kind: ClientKind): number =>
    found.reduce((sum, [, of, weight]) => sum + (of === kind ? weight : 0), 0);
  const best = Math.max(...kinds.map(scoreOf));
  return kinds.filter((kind) => scoreOf(kind) === best);
}

/** Only the style of the calls tells which client it is. */
export const isClientGuessed = (project: LockProject): boolean => possibleKindsOf(project).length > 1;

/** Why this client was used, unless it is the only one that the code imports. */
export function clientNotesOf(project: LockProject, kind: ClientKind): readonly string[] {
  const name = clientNames[kind];
  if (isClientGuessed(project))
    return [
      `Assumed that the client is ${name}, since the calls fit it. With another client, the same calls can fail to lock.`,
    ];
  return importedBy(project.modules).length > 0
    ? []
    : [`Assumed that the client is ${name}, since package.json names no other.`];
}
