// What only the syntax tree shows about a command: the options that its author wrote, and what handles its error.

import type { CodeProgram } from '../search/program.ts';
import { argumentsOf, calleeOf, callsIn, coversLine, itemsOf, nameIn } from '../source/calls.ts';
import { returnedBy } from '../source/marks.ts';
import { functionNodes, lineAt, nodesIn, type ParsedText, parseSource, type Syntax, textOf } from '../source/syntax.ts';
import type { ExecutedCommand } from './commands.ts';

const setOptions = ['NX', 'EX', 'PX'];

/** The call of `set` has NX or an expiry, and the client has not sent it. */
export function dropsOptions(text: string, { line, calls }: ExecutedCommand): boolean {
  const words = calls.find(([name]) => name === 'SET')?.slice(3);
  const sent = setOptions.filter((option) => words?.some((word) => word.toUpperCase() === option));
  if (!words || line === null || sent.length > 1) return false;
  const file = parseSource(text);
  const sets = callsIn(file).filter((call) => calleeOf(file, call) === 'set' && coversLine(file, call, line));
  return sets.some((call) =>
    argumentsOf(call)
      .slice(2)
      .some((argument) => {
        const written = optionsIn(file, argument).filter((option) => setOptions.includes(option.toUpperCase()));
        const isSent = (option: string): boolean => sent.includes(option.toUpperCase());
        const isUpper = (option: string): boolean => setOptions.includes(option);
        // If another option in the same form is sent, the client understands it, and this one is only undefined.
        return written.some((option) => !written.some((other) => isSent(other) && isUpper(other) === isUpper(option)));
      }),
  );
}

function optionsIn(file: ParsedText, argument: Syntax): readonly string[] {
  if (argument.name.endsWith('String')) return [nameIn(file, argument)];
  if (argument.name !== 'ObjectExpression') return [];
  return itemsOf(argument).flatMap(({ firstChild, lastChild }) =>
    isFalsy(file, lastChild) ? [] : nameIn(file, firstChild),
  );
}

const isFalsy = (file: ParsedText, node: Syntax | null | undefined): boolean =>
  !node || ['false', 'null', 'undefined'].includes(textOf(file, node));

/** The line at which the code goes on after the command at `line` has failed, if a handler is around it. */
export function handlerLine({ text, callerLines }: CodeProgram, line: number | null): number | null {
  if (line === null) return null;
  const file = parseSource(text);
  const lines = [line, ...callerLines(line)];
  for (const [at, one] of lines.entries()) {
    const handler = handlerAround(file, one);
    if (!handler) continue;
    const answers = nodesIn(handler, /^ReturnStatement$/, functionNodes);
    const grant = answers.find((node) => !isFalsy(file, returnedBy(node)));
    // An imported file that only reports the failure leaves the decision to its caller.
    const caller = answers.length > 0 && !grant ? lines[at + 1] : undefined;
    return caller ?? lineAt(text, (grant ?? handler).from);
  }
  return line;
}

function handlerAround(file: ParsedText, line: number): Syntax | undefined {
  const handlerOf = (node: Syntax): Syntax | null => {
    if (!node.firstChild || (node.name !== 'TryStatement' && calleeOf(file, node) !== 'catch')) return null;
    const guarded = node.getChild('Block') ?? node.firstChild;
    return coversLine(file, guarded, line) ? (node.getChild('CatchClause') ?? node.getChild('ArgList')) : null;
  };
  return nodesIn(file.top, /^(TryStatement|CallExpression)$/)
    .flatMap((node) => handlerOf(node) ?? [])
    .findLast((node) => !nodesIn(node, /^Block$/)[0]?.getChild('ThrowStatement'));
}
