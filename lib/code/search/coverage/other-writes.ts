// Tells which writes are about something other than the lock, such as a cache or metrics.
import { argumentsOf } from '../../source/calls.ts';
import { type CallSite, withCallers } from '../../source/lock-code.ts';
import type { CompiledFile } from '../../source/marks.ts';
import { nameOf } from '../../source/names.ts';
import { isInside, nodesIn, type Syntax, textOf } from '../../source/syntax.ts';

/** What the runs have shown of the lock. */
export type LockUse = {
  readonly key: string | null;
  /** The files that take or release it. */
  readonly files: ReadonlySet<CompiledFile>;
  /** The names of the objects that have sent its commands. */
  readonly clients: readonly string[];
  /** The words of those commands, with their scripts. */
  readonly words: readonly string[];
};

const countsOrCollects = /\b(h?(in|de)cr(by(float)?)?|hm?set(nx)?|hdel|[sz](add|rem\w*)|[lr]push|ltrim)\b/i;
const maxConstantDepth = 4;

/** The start of a key, followed through at most `depth` constants. Empty if it is not known. */
function prefixOf(file: CompiledFile, key: Syntax | null | undefined, depth: number): string {
  if (!key || depth < 0) return '';
  const text = textOf(file, key);
  if (key.name === 'BinaryExpression') return prefixOf(file, key.firstChild, depth);
  if (key.name.endsWith('String')) {
    const [, value] = /^`\$\{(\w+)\}/.exec(text) ?? [];
    return value ? prefixOf(file, nodesIn(key, /^VariableName$/)[0], depth) : (/^.([\w:-]+)/.exec(text)?.[1] ?? '');
  }
  const [only, shadow] = nodesIn(file.top, /^(VariableDefinition|PatternProperty)$/).filter(
    (one) => textOf(file, one.firstChild ?? one) === text && isInside(key, scopeOf(one)),
  );
  const value = only?.nextSibling?.nextSibling;
  const isConstant = !shadow && only?.parent?.firstChild?.name === 'const' && value && nameOf(file, value) === text;
  return isConstant ? prefixOf(file, value, depth - 1) : '';
}

const scopeOf = (node: Syntax): Syntax =>
  node.parent && node.name !== 'Block' && !node.getChild('ParamList') ? scopeOf(node.parent) : node;

function hasOtherPrefix({ file, node, name }: CallSite, lockKey: string, depth: number): boolean {
  // If the caller gives the whole key, any deleted key may be a lock.
  if (lockKey === 'lock' && /^(del|unlink)$/i.test(name)) return false;
  const prefix = prefixOf(file, argumentsOf(node)[0], depth);
  return prefix !== '' && prefix !== name && !lockKey.includes(prefix) && !/nx/i.test(textOf(file, node));
}

/** Such as a cache's `del('page:' + id)`: the key begins otherwise than the lock's, and the command takes no lock. */
export const isForOtherKey = (call: CallSite, lockKey: string | null): boolean =>
  lockKey !== null &&
  /^(del|unlink|set|p?setex|h?incr(by)?|hset)$/i.test(call.name) &&
  !/lock|mutex|lease/i.test(textOf(call.file, call.node)) &&
  hasOtherPrefix(call, lockKey, 0);

/** A call outside the lock's files that only looks like a command, or whose kind or key is not the lock's. */
export function isBookkeeping(call: CallSite, calls: readonly CallSite[], lock: LockUse): boolean {
  const { file, node, name, receiver } = call;
  if (lock.key === null || lock.files.has(file)) return false;
  if (countsOrCollects.test(name) && !lock.words.some((word) => countsOrCollects.test(word))) return true;
  if (!countsOrCollects.test(name) && !/^(set|p?setex|p?expire)$/i.test(name)) return false;
  const [key, ...rest] = argumentsOf(node);
  if (key?.name === 'ObjectExpression' || hasOtherPrefix(call, lock.key, maxConstantDepth)) return true;
  // Maps and gauges have a `set` too.
  const isPlainSet = name === 'set' && rest.length === 1 && !lock.clients.includes(receiver);
  return isPlainSet && !withCallers(calls, [call]).some((caller) => lock.files.has(caller.file));
}
