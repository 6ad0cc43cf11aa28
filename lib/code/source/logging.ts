// Finds the code that only writes a log. Whichever way it branches, the lock does the same.
import { callSitesIn, callsParameter, commandsAmong } from './lock-code.ts';
import { type CompiledFile, returnedBy } from './marks.ts';
import { calleePathOf, nameOf } from './names.ts';
import { isLocal, targetsIn } from './state.ts';
import { errorIn, isFunction, isInside, nodesIn, type Syntax, textOf, wordsOf } from './syntax.ts';

const outputs = /\b(console|stdout|stderr|log|logger|logging|pino|winston|bunyan|sentry|append file)\b/;

/** A logger's file that can neither reach Redis, end its caller nor run its caller's code. It need not run. */
export function isLogger(file: CompiledFile): boolean {
  const name = wordsOf(file.path.replace(/(\/index)?\.\w+$/, '').replace(/.*\//, ''));
  if (!/\b(log|logger|logging)( service| utils?)?$/.test(name) || errorIn(file)) return false;
  const calls = callSitesIn(file);
  const reachesCaller = calls.some((call) => /^(exit|reject|ok|assert)$/.test(call.name) || callsParameter(call));
  return !reachesCaller && commandsAmong(calls).length === 0 && nodesIn(file.top, /^throw$/).length === 0;
}

/** Statements and functions whose only effect is a log, and the functions that only these use. */
export function loggingIn(file: CompiledFile): readonly Syntax[] {
  const calls = callSitesIn(file);
  const commands = commandsAmong(calls);
  const functions = nodesIn(file.top, /^ParamList$/).flatMap(({ parent }) => parent ?? []);
  const found: Syntax[] = [];
  const loggers = new Set<string>();
  const isLog = (node: Syntax | null | undefined): boolean => {
    if (node?.name === 'BinaryExpression') return isLog(node.lastChild);
    const path = node?.name === 'CallExpression' ? calleePathOf(file, node) : [];
    return outputs.test(wordsOf(path.join(' '))) || loggers.has(path.at(-1) || '.');
  };
  const effectsIn = (root: Syntax): readonly Syntax[] =>
    nodesIn(root, /^ExpressionStatement$/).flatMap(({ firstChild }) =>
      !firstChild || firstChild.name === 'AssignmentExpression' ? [] : firstChild,
    );
  const changesNothing = (root: Syntax): boolean =>
    effectsIn(root).every(isLog) &&
    nodesIn(root, isFunction(root) ? /^(throw|await|yield)$/ : /^(throw|await|yield|return|break|continue)$/).length ===
      0 &&
    targetsIn(file, root).every((target) => isLocal(file, target, root) || isOfNewObject(file, target, root)) &&
    !commands.some(({ node }) => isInside(node, root));
  const onlyLogs = (root: Syntax): boolean => {
    const results = nodesIn(root, /^ReturnStatement$/).flatMap((one) => returnedBy(one) ?? []);
    if (root.name === 'ArrowFunction' && !root.getChild('Block')) results.push(root.lastChild ?? root);
    return results.every(isLog) && results.length + effectsIn(root).length > 0 && changesNothing(root);
  };
  const uses = nodesIn(file.top, /^(Variable|(Private)?Property)Name$/);
  const servesLogs = (one: Syntax): boolean => {
    const name = nameOf(file, one);
    const own = uses.filter((use) => textOf(file, use) === name);
    return own.length > 0 && own.every((use) => found.some((log) => isInside(use, log))) && changesNothing(one);
  };
  let open = [...functions, ...nodesIn(file.top, /^(If|Expression)Statement$/)];
  for (let round = 0; round < maxDepth; round += 1) {
    const logs = open.filter(onlyLogs);
    for (const one of logs.filter(isFunction)) loggers.add(nameOf(file, one));
    found.push(...logs, ...(found.length > 0 ? open.filter(isFunction).filter(servesLogs) : []));
    const left = open.filter((one) => !found.includes(one));
    if (left.length === open.length) break;
    open = left;
  }
  return found;
}

/** Of functions that call each other. */
const maxDepth = 4;

/** As `line.id` after `const line = { text }`. */
const isOfNewObject = (file: CompiledFile, target: Syntax, root: Syntax): boolean =>
  target.name === 'MemberExpression' &&
  nodesIn(root, /^ObjectExpression$/).some(
    (one) => one.parent?.name === 'VariableDeclaration' && nameOf(file, one) === textOf(file, target.firstChild),
  );
