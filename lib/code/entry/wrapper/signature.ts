// The parameters of a function that the sandbox has found, with all that the source says about them.

import type { ValueShape } from '../../runtime/imports/parts.ts';
import { withoutMarks } from '../../source/marks.ts';
import { childrenOf, lineAt, nodesIn, type ParsedText, parseSource, type Syntax, textOf } from '../../source/syntax.ts';
import type { CodeModule } from '../files/module.ts';
import { type LockProject, moduleAt } from '../files/project.ts';

export type Parameter = {
  /** Empty for a pattern such as `{ key, ttl }`. */
  readonly name: string;
  readonly type: string;
  /** The comments about it. */
  readonly about: string;
  readonly isOptional: boolean;
  readonly hasDefault: boolean;
  readonly pattern?: readonly Parameter[];
};

export type Signature = {
  readonly parameters: readonly Parameter[];
  /** The function's text; for a constructor, that of its class. */
  readonly body: string;
  /** The comments before it. */
  readonly about: string;
  readonly line: number | null;
  readonly isPrivate?: boolean;
};

const unknown: Signature = { parameters: [], body: '', about: '', line: null };
const known = new WeakMap<LockProject, Map<string, Signature>>();

/** That of a class is its constructor's, which it may inherit. */
export function signatureOf(project: LockProject, { texts = [] }: ValueShape): Signature {
  const text = texts.find((one) => !isClass(one) || /\bconstructor\s*\(/.test(one)) ?? texts[0] ?? '';
  const signatures = known.get(project) ?? new Map<string, Signature>();
  known.set(project, signatures);
  if (!signatures.has(text)) signatures.set(text, read(project, text));
  return signatures.get(text) ?? unknown;
}

export const isClass = (text: string): boolean => /^class\b/.test(text);

function read(project: LockProject, text: string): Signature {
  const offset = text ? project.script.indexOf(text) : -1;
  if (offset < 0) return unknown;
  const isMethod = /^(async\s+)?(?!function\b|async\b)[\w$]+\s*\(/.test(text);
  const compiled = parseSource(isMethod ? `({${text}})` : `(${text})`);
  const list = nodesIn(compiled.top, /^ParamList$/, /^Block$/).find(
    ({ parent }) => !isClass(text) || /^constructor\b/.test(textOf(compiled, parent)),
  );
  const line = lineAt(project.script, offset) + lineAt(compiled.text, list?.from ?? 0) - 1;
  const plain = list ? parametersIn(compiled, list) : [];
  const module = moduleAt(project, line);
  const lines = module.text.split('\n');
  const at = line - (project.files.find(({ path }) => path === module.path)?.firstLine ?? 1);
  const from = lines.slice(0, at).join('\n').length;
  const to = from + (lines[at]?.length ?? 0) + 1;
  const namesOf = (parameters: readonly Parameter[]): string => parameters.map(({ name }) => name).join();
  // Only the source has types and decorators, but the parser does not read all of TypeScript.
  const typed = nodesIn(module.top, /^ParamList$/)
    .filter((one) => from <= one.from && one.from <= to)
    .map((one) => parametersIn(module, one))
    .find((one) => namesOf(one) === namesOf(plain));
  const about =
    /(\/\*(?:(?!\/\*)[\s\S])*\*\/|(?:\/\/.*(?:\n\s*|$))+)\s*$/.exec(
      module.text.slice(Math.max(0, from - 1500), from),
    )?.[0] ?? '';
  const aboutOf = (name: string): string =>
    about.split('\n').find(
      (one) =>
        name &&
        /@param/.test(one) &&
        one
          .split(/[^\w$]+/)
          .slice(0, 5)
          .includes(name),
    ) ?? '';
  const parameters = (typed ?? plain).map((one) => ({ ...one, about: `${one.about} ${aboutOf(one.name)}` }));
  return {
    parameters,
    body: withoutMarks(text).replace(/ \$watch\.(state\("[^"]*", |\w+\()/g, '('),
    about,
    line,
    isPrivate: /^\s*(private|protected)\b/.test(lines[at] ?? ''),
  };
}

function parametersIn(file: ParsedText, list: Syntax): readonly Parameter[] {
  const groups: Syntax[][] = [[]];
  for (const child of childrenOf(list)) {
    if (child.name === ',') groups.push([]);
    else groups.at(-1)?.push(child);
  }
  return groups.flatMap((group) => {
    const named = (pattern: RegExp): Syntax | undefined => group.find(({ name }) => pattern.test(name));
    const target = named(/^(VariableDefinition|ObjectPattern|ArrayPattern)$/);
    if (!target || named(/^Spread$/)) return [];
    const hasDefault = named(/^Equals$/) !== undefined;
    const own = describedIn(file, group, hasDefault || /@Optional/.test(textOf(file, named(/^Decorator$/))));
    if (target.name === 'VariableDefinition') return { ...own, name: textOf(file, target), hasDefault };
    return { ...own, name: '', hasDefault, pattern: patternIn(file, target) };
  });
}

function describedIn(file: ParsedText, nodes: readonly Syntax[], isOptional: boolean): Omit<Parameter, 'name'> {
  const type = nodes.find(({ name }) => name === 'TypeAnnotation');
  const end = nodes.findLast(({ name }) => name !== ')')?.to ?? 0;
  const after = /^[,;]?[ \t]*(\/\/.*|\/\*.*?\*\/)/.exec(file.text.slice(end, end + 200))?.[1] ?? '';
  const decorators = nodes.filter(({ name }) => name === 'Decorator').map((one) => textOf(file, one));
  return {
    type: textOf(file, type).slice(1).trim(),
    about: [...decorators, after].join(' '),
    isOptional: isOptional || nodes.some(({ name }) => name === 'Optional'),
    hasDefault: false,
  };
}

export function patternIn(file: ParsedText, pattern: Syntax): readonly Parameter[] {
  return pattern.getChildren('PatternProperty').flatMap((property) => {
    const name = /^[\w$]+/.exec(textOf(file, property))?.[0];
    const hasDefault = property.getChild('Equals') !== null;
    return name ? { ...describedIn(file, [property], hasDefault), name, hasDefault } : [];
  });
}

/** The members of an object type, as far as the files declare it. Null for any other type. */
export function membersOfType(project: LockProject, type: string, depth = 0): readonly Parameter[] | null {
  const file = parseSource(`type T = ${type}`);
  const skips = /^(ObjectType|FunctionSignature)$/;
  const members = nodesIn(file.top, /^(ObjectType|TypeName)$/, skips).flatMap((node) => {
    if (node.name === 'ObjectType') return [membersIn(file, node)];
    const declared = depth < 3 ? declarationOf(project, textOf(file, node)) : null;
    const found = declared && membersOfType(project, declared, depth + 1);
    return found ? [found] : [];
  });
  const isPartial = /^Partial\b/.test(type);
  return members.length > 0 ? members.flat().map((one) => (isPartial ? { ...one, isOptional: true } : one)) : null;
}

function membersIn(file: ParsedText, object: Syntax): readonly Parameter[] {
  return childrenOf(object).flatMap((node) => {
    const name = textOf(file, node.getChild('PropertyDefinition'));
    const member = describedIn(file, childrenOf(node), false);
    const before = node.prevSibling?.name === 'BlockComment' ? textOf(file, node.prevSibling) : '';
    const type = node.name === 'MethodType' ? '() => unknown' : member.type;
    return name ? { ...member, name, type, about: `${member.about} ${before}` } : [];
  });
}

/** What an alias or an interface stands for, as a type. */
export function declarationOf({ modules }: LockProject, name: string): string | null {
  const declares = new RegExp(`\\b(type|interface)\\s+${name.replace(/\W/g, '')}\\b`);
  const inModule = (module: CodeModule): readonly string[] =>
    nodesIn(module.top, /^(TypeAlias|Interface)Declaration$/, /^Block$/)
      .filter((node) => textOf(module, node.getChild('TypeDefinition')) === name)
      .map((node) =>
        childrenOf(node)
          .filter((part) => /Type$|^(TypeName|FunctionSignature)$/.test(part.name))
          .map((part) => textOf(module, part))
          .join(' & '),
      );
  return modules.filter(({ code }) => declares.test(code)).flatMap(inModule)[0] ?? null;
}
