// What a file imports, according to its syntax tree.
import { childrenOf, nodesIn, type ParsedText, type Syntax, textOf } from '../../source/syntax.ts';

export type FileImport = {
  readonly path: string;
  /** The variable that holds the whole module or its default export. */
  readonly name: string | null;
  /** The key in `LockFiles.imported` that it leads to. */
  readonly file?: string;
};

const before = (node: Syntax | null | undefined): Syntax | null | undefined =>
  node?.prevSibling?.name.endsWith('Comment') ? before(node.prevSibling) : node?.prevSibling;

/** Also the imports of types. */
export function importsOf(file: ParsedText): readonly FileImport[] {
  return nodesIn(file.top, /^(Template)?String$/).flatMap((node) => {
    const { parent } = node;
    if (!parent || node.getChild('Interpolation')) return [];
    const named = (variable?: Syntax | null): FileImport => ({
      path: textOf(file, node).slice(1, -1),
      name: textOf(file, variable) || null,
    });
    if (parent.name === 'ImportDeclaration' || before(node)?.name === 'from')
      return named(parent.getChild('VariableDefinition'));
    if (parent.name === 'DynamicImport' || parent.name === 'ImportType') return named();
    const isRequired = parent.name === 'ArgList' && textOf(file, before(parent)) === 'require';
    return isRequired && parent.parent ? named(variableOf(parent.parent)) : [];
  });
}

/** The `a` of `a = require('b')`, also if members or calls follow. */
function variableOf(value: Syntax): Syntax | null | undefined {
  const sign = before(value);
  if (!sign) return value.parent && variableOf(value.parent);
  // The parser ends the declaration after `import a =`.
  if (sign.name === 'ImportDeclaration' && !sign.getChild('String')) return sign.getChild('VariableDefinition');
  if (sign.name !== 'Equals') return null;
  const left = before(sign);
  if (left?.name === 'TypeAnnotation') return before(left)?.name === 'VariableDefinition' ? before(left) : null;
  if (left?.name === 'MemberExpression') return childrenOf(left).find(({ name }) => name === 'PropertyName');
  return left?.name.startsWith('Variable') ? left : null;
}

/** What compiled code imports when it runs. */
export const requiresOf = (compiled: ParsedText): readonly string[] => [
  ...new Set(importsOf(compiled).map(({ path }) => path)),
];
