// Turns a module in JavaScript or TypeScript into one function, and keeps every line in its place.

import { transform } from 'sucrase';
import { codeError } from '#lib/lock/index.ts';
import { type CompiledFile, markEdits } from '../source/marks.ts';
import { applyEdits, parseScript } from '../source/syntax.ts';
import { toCodeError } from './errors.ts';
import { maxSourceLength } from './limits.ts';

export function compile(source: string): { readonly file: CompiledFile; readonly script: string } {
  const file = { ...parseScript(transpile(plainText(source))), path: '' };
  // The block lets the code declare names such as `module` itself.
  const script = `(function (exports, require, module) {'use strict'; {${applyEdits(file.text, markEdits(file))}\n}})`;
  return { file, script };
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
