// Adds a mark to each call and each returned value of compiled code, so that the sandbox can tell which have run.
import { argumentsOf } from './calls.ts';
import { childrenOf, errorIn, insertAt, nodesIn, type ParsedText, type Syntax, type TextEdit } from './syntax.ts';

/** Compiled code, before any edit. `path` is empty for the main file. */
export type CompiledFile = ParsedText & { readonly path: string };

/** The object in the sandbox whose keys are the marks that have run. */
export const marksName = '$ran';

/** Calls in a chain begin at the same place, so the end tells them apart. */
export const markOf = ({ path }: CompiledFile, { from, to }: Syntax): string =>
  `${path.replace(/\W/g, '_')}:${from}:${to}`;

export const returnedBy = (statement: Syntax): Syntax | undefined =>
  childrenOf(statement).find(({ name }) => name !== 'return' && name !== ';');

/** A mark stands before the first argument, where it changes neither `this` nor the order of anything. */
export function markEdits(file: CompiledFile): readonly TextEdit[] {
  if (errorIn(file)) return [];
  return nodesIn(file.top, /^(CallExpression|ReturnStatement)$/).flatMap((node) => {
    const mark = `(${marksName}['${markOf(file, node)}']='')`;
    const list = node.getChild('ArgList');
    const value = list ? argumentsOf(node)[0] : returnedBy(node);
    if (value && value.name !== 'Spread') return insertAt(value.from, `${mark}?0:`);
    return list ? insertAt(list.from + 1, `...${mark},`) : [];
  });
}

export const withoutMarks = (text: string): string => text.replace(/(\.\.\.)?\(\$ran\['[\w:]*'\]=''\)(\?0:|,)/g, '');
