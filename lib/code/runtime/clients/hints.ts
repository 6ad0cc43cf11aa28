// Says what to write instead, when code has ended with an error because it calls a client in the way of another.
import type { Thrown } from '../host.ts';
import { commandNames } from './names.ts';

/** `text` begins at the line of the error. */
export function clientHint({ name, words = '' }: Thrown, text: string): string | null {
  if (words === 'ERR syntax error' && /^.*\.set\([^;]*\{\s*(NX|EX|PX)\b/i.test(text)) {
    return "ioredis takes options as arguments: set(key, id, 'PX', ttl, 'NX').";
  }
  const method = /^.*redis\.([a-z]*[A-Z]\w*)\(/.exec(text)?.[1] ?? '';
  const isCommand = commandNames.ioredis.split(/\s+/).includes(method.toLowerCase());
  if (name !== 'TypeError' || !words.endsWith('not a function') || !isCommand) return null;
  return `The client has no “${method}”. Its commands are in lower case: ${method.toLowerCase()}.`;
}
