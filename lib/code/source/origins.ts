// Finds the expressions from which a variable or a property can get its value.
import { argumentsOf, calleeOf, callsIn, nameIn } from './calls.ts';
import { childrenOf, isInside, nodesIn, type ParsedText, type Syntax } from './syntax.ts';

const scopes = /^(Script|Block|ForStatement|Function(Declaration|Expression)|ArrowFunction|MethodDeclaration)$/;

function enclosing(node: Syntax, names: RegExp): Syntax {
  let found = node;
  while (found.parent && !names.test(found.name)) found = found.parent;
  return found;
}

/** What follows `=` or `:` after a name. */
export function valueAfter(name: Syntax): readonly Syntax[] {
  const [sign, value] = childrenOf(name.parent).filter(
    (one) => one.from >= name.to && !/^(TypeAnnotation|Optional)$/.test(one.name),
  );
  return value && (sign?.name === 'Equals' || sign?.name === ':') ? [value] : [];
}

/** Variables follow their scopes. Properties and functions are matched by name, so there may be too many origins. */
export function originFinder(file: ParsedText): (use: Syntax) => readonly Syntax[] {
  const definitions = nodesIn(file.top, /^VariableDefinition$/);
  const targets = nodesIn(file.top, /^AssignmentExpression$/).flatMap(({ firstChild }) => firstChild ?? []);
  const keys = [
    ...nodesIn(file.top, /^(Private)?PropertyDefinition$/),
    ...nodesIn(file.top, /^(Property|EnumBody)$/).flatMap((node) =>
      node.getChildren(node.name === 'Property' ? 'String' : 'PropertyName'),
    ),
    ...targets.filter(({ name }) => name === 'MemberExpression'),
  ];
  // A module's constant and a constructor's parameter can be read as properties too.
  const fields = definitions.filter(
    (one) =>
      one.parent?.parent?.name === 'ExportDeclaration' || /^(Privacy|readonly)$/.test(one.prevSibling?.name ?? ''),
  );
  const calls = callsIn(file);
  const called = (name: string, nodes: readonly Syntax[]): readonly Syntax[] =>
    nodes.filter((one) => nameIn(file, one) === name);

  function ofProperty(name: string): readonly Syntax[] {
    const isShorthand = (key: Syntax): boolean => childrenOf(key.parent).length === 1;
    return [
      ...called(name, keys).flatMap((key) => (isShorthand(key) ? key : valueAfter(key))),
      ...called(name, fields).flatMap(ofDefinition),
    ];
  }
  function passedTo(parameter: Syntax): readonly Syntax[] {
    const owner = enclosing(parameter, scopes);
    const position = childrenOf(parameter.parent).filter(
      ({ name, from }) => name === ',' && from < parameter.from,
    ).length;
    const isName = ({ name }: Syntax): boolean => name.endsWith('Definition');
    const own = nameIn(
      file,
      childrenOf(owner).find(isName) ??
        childrenOf(owner.parent).findLast((one) => isName(one) && one.from < owner.from),
    );
    const name = own === 'constructor' ? nameIn(file, childrenOf(owner.parent?.parent).find(isName)) : own;
    return calls.flatMap((call) => (name && calleeOf(file, call) === name && argumentsOf(call)[position]) || []);
  }
  function ofDefinition(definition: Syntax): readonly Syntax[] {
    const { parent, prevSibling } = definition;
    if (parent?.name === 'PatternProperty')
      return [
        ...valueAfter(definition),
        ...(parent.getChild('PropertyName')
          ? parent.getChildren('PropertyName')
          : ofProperty(nameIn(file, definition))),
      ];
    if (prevSibling?.name === 'as') return prevSibling.prevSibling ? [prevSibling.prevSibling] : [];
    return [...valueAfter(definition), ...(parent?.name === 'ParamList' ? passedTo(definition) : [])];
  }
  return (use) => {
    const name = nameIn(file, use);
    if (use.name === 'MemberExpression' || use.name === 'PropertyName') return ofProperty(name);
    const reaches = (definition: Syntax, node: Syntax): boolean => isInside(node, enclosing(definition, scopes));
    const visible = called(name, definitions).filter((one) => reaches(one, use));
    const innermost = Math.max(...visible.map((one) => enclosing(one, scopes).from));
    const own = visible.filter((one) => enclosing(one, scopes).from === innermost);
    const assigned = called(name, targets).filter(
      (target) => target.name === 'VariableName' && own.some((one) => reaches(one, target)),
    );
    return [...own.flatMap(ofDefinition), ...assigned.flatMap(valueAfter)];
  };
}
