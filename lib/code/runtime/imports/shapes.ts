// Describes a value of the learner's code as JSON, so that the code outside the sandbox can choose what to call.
import type { StubState, ValueShape } from './parts.ts';

type Members = Record<string, unknown>;

export function sandboxShapes({ labels }: StubState): (value: unknown) => ValueShape {
  const builtIn: readonly unknown[] = [null, Object.prototype, Function.prototype, Array.prototype, Error.prototype];
  const ids = new Map<unknown, number>();
  let left = 0;

  function chainOf(value: unknown): readonly object[] {
    const chain: object[] = [];
    for (
      let one = value as object;
      one && typeof one === typeof value && !builtIn.includes(one) && !labels.has(one) && chain.length < 6;
    ) {
      chain.push(one);
      one = Object.getPrototypeOf(one);
    }
    return chain;
  }
  const namesOf = (value: unknown): readonly string[] =>
    [...new Set(chainOf(value).flatMap(Object.getOwnPropertyNames))]
      .filter(
        (name) =>
          name !== 'constructor' && !(typeof value === 'function' && /^(prototype|name|length|super_)$/.test(name)),
      )
      .slice(0, 150);
  /** A method that was bound has no text, but its prototype's has. */
  function memberOf(value: object, name: string): unknown {
    const member = (value as Members)[name];
    const isBound = typeof member === 'function' && !labels.has(member) && member.name.startsWith('bound ');
    return (isBound && (Object.getPrototypeOf(value) as Members)[name]) || member;
  }
  function shapeOf(value: unknown, depth: number): ValueShape {
    left -= 1;
    if (value === undefined) return { kind: 'undefined' };
    if (typeof value === 'number' || typeof value === 'boolean' || value === null) return { kind: 'plain', value };
    if (typeof value !== 'object' && typeof value !== 'function')
      return { kind: 'plain', value: String(value).slice(0, 200) };
    if (labels.has(value)) return { kind: 'stub' };
    const { hincrby, hIncrBy, isOpen, prototype } = value as Members;
    const command = hincrby ?? hIncrBy;
    if (typeof command === 'function' && !labels.has(command)) return { kind: 'client', value: isOpen !== false };
    if (value instanceof Error) return { kind: 'error', value: `${value.name}: ${value.message}`.slice(0, 200) };
    if (!ids.has(value)) ids.set(value, ids.size);
    const isCollection = value instanceof Map || value instanceof Set || value instanceof Promise;
    const names = depth === 0 || left < 0 || isCollection ? [] : namesOf(value);
    const members = names.flatMap((name) => {
      try {
        return [[name, shapeOf(memberOf(value, name), depth - 1)]];
      } catch {
        return [];
      }
    });
    if (Symbol.asyncDispose && Symbol.asyncDispose in value)
      members.push(['[Symbol.asyncDispose]', { kind: 'function' }]);
    const shape = { id: ids.get(value) ?? 0, members: Object.fromEntries(members) };
    if (typeof value !== 'function') return { kind: 'object', className: String(value.constructor?.name), ...shape };
    const texts = left < 0 ? [] : chainOf(value).map((one) => Function.prototype.toString.call(one));
    return { kind: 'function', ...shape, texts, methods: prototype instanceof Error ? [] : namesOf(prototype) };
  }
  return (value) => {
    left = 2000;
    return shapeOf(value, 4);
  };
}
