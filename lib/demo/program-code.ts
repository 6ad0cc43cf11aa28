// A program as code: the lines that an `if` guards are indented, with braces if there are several. The nesting is
// computed from the jumps, since knobs can add and remove lines.
import type { Program } from '#lib/lock/index.ts';

type Block = { readonly from: number; readonly to: number };

/** One text for each line. A closing brace belongs to the last line of its block. */
export function codeOf({ lines }: Program): readonly string[] {
  const blocks = lines.flatMap(({ text, run }, at): readonly Block[] => {
    const opens = /^\s*if \(.*\)$/.test(text) && 'else' in run && run.else !== undefined && run.else > at + 1;
    return opens ? [{ from: at, to: Math.min(run.else, lines.length) }] : [];
  });
  // Overlapping blocks cannot be written with braces.
  const nested = blocks.filter((one) => blocks.every((other) => !crosses(other, one)));
  return lines.map(({ text }, at) => {
    const around = nested.filter(({ from, to }) => from < at && at < to);
    const opens = nested.find(({ from }) => from === at);
    const closing = around.filter(({ to, from }) => to === at + 1 && isLong({ from, to })).toReversed();
    const code = `${indent(around.length)}${text.trim()}${opens && isLong(opens) ? ' {' : ''}`;
    return [code, ...closing.map((block) => `${indent(around.indexOf(block))}}`)].join('\n');
  });
}

/** Only blocks of several lines need braces. */
function isLong({ from, to }: Block): boolean {
  return to - from > 2;
}

function crosses(outer: Block, inner: Block): boolean {
  return outer.from < inner.from && inner.from < outer.to && outer.to < inner.to;
}

function indent(depth: number): string {
  return '  '.repeat(depth);
}
