// What a file imports, according to its syntax tree.
import { childrenOf, nodesIn, type ParsedText, type Syntax, textOf } from '../../source/syntax.ts';

export type FileImport = {
  readonly path: string;
  /** The variable that holds the whole module or its default export. */
  readonly name: string | null;
  /** The key in `LockFiles.imported` that it leads to. */
  readonly file?: string;
  /** A clause that says why the project may load other code. */
  readonly doubt?: string;
};

/** `import … from`, `import()` or `require()`. */
export type ImportForm = 'static' | 'dynamic' | 'require';
type WrittenImport = FileImport & { readonly form: ImportForm };

const before = (node: Syntax | null | undefined): Syntax | null | undefined =>
  node?.prevSibling?.name.endsWith('Comment') ? before(node.prevSibling) : node?.prevSibling;

/** Also the imports of types. */
export const importsOf = (file: ParsedText): readonly FileImport[] =>
  writtenImportsOf(file).map(({ path, name }) => ({ path, name }));

/** For each path, the forms in which the file imports it. */
export function importFormsOf(file: ParsedText): ReadonlyMap<string, readonly ImportForm[]> {
  const forms = new Map<string, readonly ImportForm[]>();
  for (const { path, form } of writtenImportsOf(file)) forms.set(path, [...(forms.get(path) ?? []), form]);
  return forms;
}

function writtenImportsOf(file: ParsedText): readonly WrittenImport[] {
  return nodesIn(file.top, /^(Template)?String$/).flatMap((node) => {
    const { parent } = node;
    if (!parent || node.getChild('Interpolation')) return [];
    const named = (form: ImportForm, variable?: Syntax | null): WrittenImport => ({
      form,
      path: textOf(file, node).slice(1, -1),
      name: textOf(file, variable) || null,
    });
    if (parent.name === 'ImportDeclaration' || before(node)?.name === 'from')
      return named('static', parent.getChild('VariableDefinition'));
    if (parent.name === 'DynamicImport' || parent.name === 'ImportType') return named('dynamic');
    const isRequired = parent.name === 'ArgList' && textOf(file, before(parent)) === 'require';
    return isRequired && parent.parent ? named('require', variableOf(parent.parent)) : [];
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
