// Syntax trees of JavaScript and TypeScript, and edits that keep every line in its place.
import { parser } from '@lezer/javascript';

export type Syntax = ReturnType<typeof parser.parse>['topNode'];
export type ParsedText = { readonly text: string; readonly top: Syntax };
export type TextEdit = { readonly from: number; readonly to: number; readonly text: string };

const typed = parser.configure({ dialect: 'ts' });
const blank = (text: string): string => text.replace(/[^\n]/g, ' ');

export function parseSource(text: string): ParsedText {
  // The parser takes `async <T>(…) =>` for a call.
  const plain = text.replace(/(?<=\basync\s{0,3})<[^()]{1,200}?>(?=\s*\()/g, blank);
  return { text, top: typed.parse(plain).topNode };
}

/** For compiled code, in which `a < b > (c)` is no call. */
export const parseScript = (text: string): ParsedText => ({ text, top: parser.parse(text).topNode });

export const textOf = ({ text }: ParsedText, node: Syntax | null | undefined): string =>
  node ? text.slice(node.from, node.to) : '';

export function childrenOf(node: Syntax | null | undefined): readonly Syntax[] {
  const children: Syntax[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling) {
    if (!child.name.endsWith('Comment')) children.push(child);
  }
  return children;
}

/** In the order of the text. It does not look inside the nodes that `skips` matches. */
export function nodesIn(root: Syntax, names: RegExp, skips?: RegExp): readonly Syntax[] {
  const found: Syntax[] = [];
  root.cursor().iterate(({ name, node }) => {
    if (names.test(name)) found.push(node);
    return !skips?.test(name);
  });
  return found;
}

export const functionNodes = /^(Function(Declaration|Expression)|ArrowFunction|MethodDeclaration|ClassBody)$/;

export const blankOut = (file: ParsedText, node: Syntax): TextEdit => ({
  from: node.from,
  to: node.to,
  text: blank(textOf(file, node)),
});

/** Edits at the same place keep their order. One that begins inside an earlier one is left out. */
export function applyEdits(text: string, edits: readonly TextEdit[]): string {
  let result = '';
  let done = 0;
  for (const edit of edits.toSorted((a, b) => a.from - b.from)) {
    if (edit.from < done) continue;
    result += text.slice(done, edit.from) + edit.text;
    done = edit.to;
  }
  return result + text.slice(done);
}

/** Counts from 1. */
export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** `tryAcquireLock` gives “try acquire lock”. */
export const wordsOf = (name: string): string =>
  (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+/g) ?? []).join(' ').toLowerCase();

export const withoutComments = (file: ParsedText): string =>
  applyEdits(
    file.text,
    nodesIn(file.top, /Comment$/).map((node) => blankOut(file, node)),
  );

export const insertAt = (at: number, text: string): TextEdit => ({ from: at, to: at, text });

/** Also a method of an object, which has no kind of node of its own. */
export const isFunction = (node: Syntax): boolean => node.getChild('ParamList') !== null;

export const isInside = (inner: Syntax, outer: Syntax): boolean => outer.from <= inner.from && inner.to <= outer.to;

/** The nearest first. */
export const ancestorsOf = ({ parent }: Syntax): readonly Syntax[] => (parent ? [parent, ...ancestorsOf(parent)] : []);

/** Where the parser has failed. Nothing can be concluded from such a tree. */
export const errorIn = ({ top }: ParsedText): Syntax | undefined => nodesIn(top, /^⚠$/)[0];
