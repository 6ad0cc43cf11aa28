// Turns a module in JavaScript or TypeScript into one function, and keeps every line in its place.
import { transform } from 'sucrase';
import { codeError } from '#lib/lock/index.ts';
import { toCodeError } from './errors.ts';
import { maxSourceLength } from './limits.ts';

export function compile(source: string): string {
  // The block lets the code declare names such as `module` itself.
  return `(function (exports, require, module) {'use strict'; {${transpile(plainText(source))}\n}})`;
}

/** Without a byte-order mark, a `#!` line and carriage returns. */
export function plainText(source: string): string {
  if (source.length > maxSourceLength) {
    throw codeError(`The code is longer than ${maxSourceLength.toLocaleString('en-US')} characters.`, null);
  }
  return source.replace(/^\uFEFF?(#!.*)?/, '').replace(/\r\n?/g, '\n');
}

/** To CommonJS. With `movesFields`, the fields of a class are set after its constructor's parameters. */
export function transpile(text: string, movesFields = false): string {
  try {
    return transform(text, { transforms: ['typescript', 'imports'], disableESTransforms: !movesFields }).code;
  } catch (error) {
    const { message, loc, pos } = error as Error & { readonly loc?: { readonly line: number }; readonly pos?: number };
    const token = pos === undefined ? undefined : /^(\w{1,30}|\S)/u.exec(text.slice(pos))?.[0];
    const words = message
      .replace(/ \(\d+:\d+\)$/, '')
      .replace(/^Unexpected token/, (start) => (token ? `Unexpected “${token}”` : start));
    throw toCodeError(text, { name: 'SyntaxError', words, line: loc?.line ?? null });
  }
}

/** Is there a global, or a variable, object or list outside all functions? Then a call may leave something behind. */
export function keepsState(source: string): boolean {
  if (/\bglobal(This)?\b(?!\.(crypto|set[TI]|clear[TI]|performance))(\.\w|\[|\s+as\b)/.test(source)) return true;
  return /^(export\s+)?((let|var)\s|const\s[^=]+=\s*(new\s+(?!Redis)|[{[]))|\bstatic\s+#?\w+\s*[=:]/m.test(source);
}
