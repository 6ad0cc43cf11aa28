// Shows from the syntax tree that no call of a file can leave anything for the next one. Only then may the search
// forget a call. Whatever is not known to be harmless counts as state.

import { argumentsOf } from './calls.ts';
import { returnedBy } from './marks.ts';
import { declaredBy, nameOf, pathOf } from './names.ts';
import {
  ancestorsOf,
  childrenOf,
  errorIn,
  isFunction,
  isInside,
  nodesIn,
  type ParsedText,
  type Syntax,
  textOf,
} from './syntax.ts';

const setOf = (names: string): ReadonlySet<string> => new Set(names.split(/\s+/));

/** These make nothing but plain objects, lists, dates and promises. */
const plainGlobals = setOf(`undefined NaN Infinity arguments exports module require console process crypto performance
  Array BigInt Boolean Date Error JSON Math Number Object Promise RangeError String Symbol TypeError isNaN parseFloat
  parseInt setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate queueMicrotask redis`);
/** The modules of the sandbox that have other ways to change a value. */
const changingModules = /^(node:)?(events|buffer|url|bluebird|lodash(-es)?)$/;
/** All methods that change such a value or a client. A bare `set` is the client's, since there is no `Map`. */
const changingMethods = setOf(`push pop shift unshift splice sort reverse fill copyWithin assign defineProperty
  defineProperties setPrototypeOf __defineGetter__ __defineSetter__ freeze seal preventExtensions next values entries
  withResolvers setTime setDate setMonth setFullYear setHours setMinutes setSeconds setMilliseconds emit once off
  removeListener removeAllListeners quit disconnect destroy close end select refresh getRandomValues randomFillSync`);

/** What the code inside `root` assigns to, counts up or deletes. */
export function targetsIn(file: ParsedText, root: Syntax): readonly Syntax[] {
  return nodesIn(root, /^((Assignment|Postfix|Unary)Expression|For(In|Of)Spec)$/).flatMap((node) => {
    const [first, second = []] = childrenOf(node);
    if (node.name.startsWith('For')) return node.getChild('const') || node.getChild('let') ? [] : second;
    if (node.name !== 'UnaryExpression') return first ?? [];
    return ['++', '--', 'delete'].includes(textOf(file, first)) ? second : [];
  });
}

/** The target is a variable that is declared inside `root`. */
export const isLocal = (file: ParsedText, target: Syntax, root: Syntax): boolean =>
  ancestorsOf(target).some(
    (scope) => scope.parent && isInside(scope, root) && declaredBy(file, scope).includes(textOf(file, target)),
  );

/** An async function that hands no closure to its caller: it returns only literals, or what its callback returns. */
function endsWithCall(file: ParsedText, node: Syntax): boolean {
  if (!isFunction(node) || !node.getChild('async') || !node.getChild('Block')) return false;
  const parameters = declaredBy(file, node);
  const callbacks = nodesIn(node, /^CallExpression$/).filter((call) =>
    parameters.includes(textOf(file, call.firstChild)),
  );
  const isPlain = (value: Syntax | null | undefined): boolean =>
    value?.name === 'AwaitExpression'
      ? isPlain(value.lastChild)
      : !value || /^(BooleanLiteral|null)$/.test(value.name) || callbacks.some((call) => isInside(value, call));
  return (
    callbacks.length > 0 &&
    callbacks.every((call) => argumentsOf(call).length === 0) &&
    nodesIn(node, /^ReturnStatement$/)
      .map(returnedBy)
      .every(isPlain)
  );
}

/** `file` is compiled code. What it does while it loads is the same before each call. */
export function mayKeepState(file: ParsedText): boolean {
  const functionAround = (node: Syntax): Syntax | undefined =>
    ancestorsOf(node).find((one) => isFunction(one) || one.name === 'PropertyDeclaration');
  const isOwnCode = (node: Syntax): boolean => !ancestorsOf(node).some((one) => isSucraseHelper(file, one));
  const all = (names: RegExp): readonly Syntax[] => nodesIn(file.top, names).filter(isOwnCode);
  const outlivesCall = (target: Syntax): boolean => {
    const around = functionAround(target);
    if (!around) return false;
    const isNewObject = target.firstChild?.name === 'this' && nameOf(file, around) === 'constructor';
    return !isNewObject && !isLocal(file, target, ancestorsOf(around).find((one) => endsWithCall(file, one)) ?? around);
  };
  const declared = new Set(
    all(/^(VariableDefinition|PatternProperty)$/).map((node) => textOf(file, node.firstChild ?? node)),
  );
  const isUnknownGlobal = (name: string): boolean => !declared.has(name) && !plainGlobals.has(name) && name[0] !== '_';
  const changesValue = (call: Syntax): boolean => {
    const name = pathOf(file, call).at(-1);
    if (name === 'require') return changingModules.test(textOf(file, argumentsOf(call)[0]).slice(1, -1));
    // Commands gather in these, and data in a hash.
    if (!functionAround(call) && /^(multi|pipeline|createHash)$/.test(name ?? ''))
      return call.parent?.name !== 'MemberExpression';
    return name === '' && call.firstChild?.name === 'MemberExpression';
  };
  const isChangingMethod = (name: Syntax): boolean =>
    changingMethods.has(textOf(file, name).replace(/['"]|UTC/g, '')) &&
    !textOf(file, name.parent?.parent).startsWith('Object.defineProperty(exports,');
  return (
    errorIn(file) !== undefined ||
    targetsIn(file, file.top).filter(isOwnCode).some(outlivesCall) ||
    all(/^VariableName$/).some((node) => isUnknownGlobal(textOf(file, node))) ||
    all(/^(PropertyName|PatternProperty|String)$/).some(
      (node) => node.parent?.name !== 'ArgList' && isChangingMethod(node),
    ) ||
    all(/^CallExpression$/).some(changesValue) ||
    // A generator remembers its place, and so does a global pattern that is kept.
    all(/^(yield|WithStatement)$/).length > 0 ||
    all(/^RegExp$/).some((node) => node.parent?.name !== 'ArgList' && /[gy]\w*$/.test(textOf(file, node)))
  );
}

const isSucraseHelper = (file: ParsedText, node: Syntax): boolean =>
  node.name === 'FunctionDeclaration' &&
  /^_(interopRequire|createNamedExportFrom|createStarExport|(asyncO|o)ptionalChain)/.test(nameOf(file, node));
