// Finds the names from which the lock's key is computed. A trial value can miss such a way, as when the code looks for
// a pattern in the host name, but the syntax shows it for all values.
import { argumentsOf, calleeOf, callsIn, coversLine, nameIn } from './calls.ts';
import { originFinder, valueAfter } from './origins.ts';
import { childrenOf, isFunction, nodesIn, type ParsedText, type Syntax, textOf } from './syntax.ts';

/**
 * Variables, properties with and without their object, and calls such as `config.get(host)`. `lines` have the commands
 * that name the key. Only the `possible` sources include the ways through objects, because properties are matched by
 * name, which mixes up those of different objects.
 */
export function keySourcesIn(
  file: ParsedText,
  lines: readonly number[],
  reach: 'sure' | 'possible',
): readonly string[] {
  const originsOf = originFinder(file);
  const calls = callsIn(file);
  const named = (name: string, nodes: readonly Syntax[]): readonly Syntax[] =>
    nodes.filter((one) => name && childrenOf(one).some((part) => nameIn(file, part) === name));
  const functions = nodesIn(file.top, /^((Function|Method)Declaration|Property)$/).filter(isFunction);
  const keys = calls.flatMap(
    (call) => (lines.some((line) => coversLine(file, call, line)) && keyArgumentOf(file, call)) || [],
  );
  const properties = nodesIn(file.top, /^Property$/);
  const patterns = nodesIn(file.top, /^PatternProperty$/);
  const updates = nodesIn(file.top, /^AssignmentExpression$/).filter((one) => one.getChild('UpdateOp'));
  const writes = calls.filter((call) => /^(set|defaults|overrides|push|unshift)$/.test(calleeOf(file, call)));
  const seen = new Set<string>();
  const names = new Set<string>();
  /** The key reads the properties in `path` from the node. If it `isPassed` to a function, that may read others. */
  function follow(node: Syntax, path: readonly string[], isPassed: boolean): void {
    const id = `${node.name} ${node.from} ${node.to} ${path[0]} ${isPassed}`;
    if (seen.has(id) || (node.name === 'ObjectExpression' && reach === 'sure')) return;
    seen.add(id);
    const text = textOf(file, node).replaceAll('?.', '.');
    const name = nameIn(file, node);
    const isShorthand = node.name === 'PropertyDefinition' && !node.nextSibling;
    const isVariable = node.name === 'VariableName' || isShorthand || /^this\.#?\w+$/.test(text);
    const isName = isVariable || /^(PropertyName|MemberExpression)$/.test(node.name);
    const isWhole = !text.includes('(') && (reach === 'sure' || node.nextSibling?.name !== '.');
    if (isName) names.add(name).add(isWhole ? text : name);
    const [, callee, setting = ''] = text.match(/^([\w.]+)\((?:['"]([\w.:]+)['"])?/) ?? [];
    if (callee && named(callee, functions).length === 0) names.add(`${callee}(${setting})`);
    if (reach === 'sure' ? isVariable : isName)
      for (const origin of [...originsOf(node), ...named(name, [...functions, ...updates])])
        follow(origin, path, isPassed);
    if (!isVariable) {
      const inner = node.lastChild?.name === 'PropertyName' ? [...path, name] : path;
      for (const part of partsOf(node, path, isPassed)) follow(part, inner, isPassed || node.name === 'ArgList');
    } else if (reach === 'possible') {
      // As in `const { prefix } = load(…)` and `config.set('prefix', …)`.
      const unknown = named(name, properties).length > 0 ? [] : named(name, patterns);
      for (const value of unknown.flatMap(({ parent }) => valueAfter(parent!)))
        follow(value, [...path, name], isPassed);
      for (const call of writes) if (textOf(file, call).startsWith(`${text}.`)) follow(call, path, true);
    }
  }
  function partsOf(node: Syntax, path: readonly string[], isPassed: boolean): readonly Syntax[] {
    const body = isFunction(node) && node.getChild('Block');
    if (body) return nodesIn(body, /^ReturnStatement$/);
    // The key may depend on whether the lock was granted, but not on the owner that asked for it.
    if (node.name === 'ArgList' && keys.some((key) => key.parent?.from === node.from)) return [];
    // An object of settings often has the key's prefix beside the owner. A property that is read is found by its name.
    const isPicked = path.some((name) => !isPassed || named(name, node.getChildren('Property')).length > 0);
    return childrenOf(node).filter((part) => !isPicked || part.name !== 'Property' || part.getChild('Spread'));
  }
  for (const key of keys) follow(key, [], false);
  return [...names];
}

function keyArgumentOf(file: ParsedText, call: Syntax): Syntax | null | undefined {
  const callee = calleeOf(file, call);
  const [first, second, third] = argumentsOf(call);
  // With two arguments, it may be the `set` of a Map.
  if (/^setnx/i.test(callee) || (/^set(Async)?$/.test(callee) && third)) return first;
  if (!/^eval/i.test(callee)) return null;
  if (second?.name !== 'ObjectExpression') return second?.name === 'Number' ? third : second;
  return second.getChildren('Property').find((one) => nameIn(file, one.firstChild) === 'keys');
}
