// Rewrites a script for Redis, which has Lua 5.1, so that it means the same in Fengari, which is Lua 5.3. Every token
// stays on its line.
// - In 5.1 all numbers are doubles. Fengari's integers have 32 bits and wrap around, so every literal gets a fraction.
// - 5.3 would then join 5 as "5.0". So `a .. b` becomes `a .. JOIN .. b`, and the metamethod of JOIN does the work.
// - Operators that 5.1 lacks become syntax errors, and names that 5.3 reserves are changed.

/** The name of the global that stands between the two sides of `..`. */
export const JOIN = '__join';

const token = new RegExp(
  [
    /(?:--)?\[(=*)\[[\s\S]*?(?:\]\1\]|$)/,
    /--.*/,
    /"(?:\\[\s\S]|[^"\\\n])*"?/,
    /'(?:\\[\s\S]|[^'\\\n])*'?/,
    /[A-Za-z_]\w*/,
    /\.{2,3}/,
    /\.?\d[\d.]*(?:[eE][+-]?)?\w*/,
    /~=|\/\/|<<|>>|::|[&|~]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

/** `size` is that of the largest value which the script can make without a function or `..`. */
export function translate(source: string): { readonly text: string; readonly size: number } {
  let size = 0;
  const text = source.replace(token, (word) => {
    if (!word.startsWith('--')) size = Math.max(size, word === '...' ? varargsSize : word.length);
    if (word === '..') return ` .. ${JOIN} .. `;
    if (word === 'goto' || word === '_ENV') return `${word}_`;
    if (/^(\d+|0x[\da-f]+)$/i.test(word)) return `${word}.0`;
    // No Lua has this character, so the parser stops at it.
    if (/^(\/\/|<<|>>|::|[&|~])$/.test(word)) return '?';
    return /^["']/.test(word) ? withKnownEscapes(word) : word;
  });
  return { text, size };
}

/** A recursive function can add to its `...` with every call. */
const varargsSize = 1000;

/** In 5.1, an unknown escape stands for its character. */
function withKnownEscapes(literal: string): string {
  return literal.replace(/\\([\s\S])/g, (all, character) => (/[abfnrtv\d\\"'\r\n]/.test(character) ? all : character));
}

/** Turns the parser's message about a translated script into a sentence about the original. */
export function syntaxSentence(message: string): string {
  const [, line, problem] = /^user_script:(\d+): ([\s\S]*)$/.exec(message) ?? [];
  if (problem === undefined) return 'The Lua script is nested too deeply.';
  const words = problem.endsWith("near '?'")
    ? 'the Lua 5.1 of Redis has no such operator'
    : problem.replace(/near '(\w+)\.0'$/, "near '$1'").replace(/\s+/g, ' ');
  return `Line ${line} of the Lua script has a syntax error: ${words.slice(0, 100)}.`;
}
