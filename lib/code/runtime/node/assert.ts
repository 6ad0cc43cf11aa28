// A stub for Node's `assert`.
import type { SandboxUtil } from './node-util.ts';

type Compare = (a: unknown, b: unknown) => boolean;

export function sandboxAssert({ isDeepStrictEqual }: SandboxUtil): { readonly strict: object } {
  class AssertionError extends Error {
    override name = 'AssertionError';
    readonly code = 'ERR_ASSERTION';
  }
  function ok(value: unknown, message: string | Error = 'An assertion has failed.'): void {
    if (!value) throw message instanceof Error ? message : new AssertionError(message);
  }
  const checks = (name: string, opposite: string, compare: Compare): object => ({
    [name]: (a: unknown, b: unknown, message?: string) => ok(compare(a, b), message),
    [opposite]: (a: unknown, b: unknown, message?: string) => ok(!compare(a, b), message),
  });
  const assertWith = (isEqual: Compare, isDeepEqual: Compare): object =>
    Object.assign((value: unknown, message?: string) => ok(value, message), {
      ...checks('equal', 'notEqual', isEqual),
      ...checks('deepEqual', 'notDeepEqual', isDeepEqual),
      ...checks('strictEqual', 'notStrictEqual', Object.is),
      ...checks('deepStrictEqual', 'notDeepStrictEqual', isDeepStrictEqual),
      ...checks('match', 'doesNotMatch', (text, pattern) => (pattern as RegExp).test(text as string)),
      AssertionError,
      ok,
      fail: (message?: string) => ok(false, message),
      ifError: (error?: Error | null) => ok(error === null || error === undefined, error ?? undefined),
    });

  /** As `==`, for values that are not objects. */
  const isLooselyEqual: Compare = (a, b) => {
    if ((a ?? null) === null || (b ?? null) === null) return (a ?? null) === (b ?? null);
    return typeof a === typeof b ? a === b || Object.is(a, b) : Number(a) === Number(b);
  };
  const isLooselyDeepEqual: Compare = (a, b) => {
    if (!(a instanceof Object && b instanceof Object)) return isLooselyEqual(a, b);
    const keys = Object.keys(a);
    const isSame = (key: string): boolean => isLooselyDeepEqual(Reflect.get(a, key), Reflect.get(b, key));
    return keys.length === Object.keys(b).length && keys.every(isSame);
  };
  return Object.assign(assertWith(isLooselyEqual, isLooselyDeepEqual), {
    strict: assertWith(Object.is, isDeepStrictEqual),
  });
}
