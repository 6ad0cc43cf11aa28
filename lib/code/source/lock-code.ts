// Finds the calls that may change a lock: commands that write, and the functions that lead to one. Functions are
// matched by name across all files, so it errs towards too many.
import { argumentsOf } from './calls.ts';
import { type CompiledFile, markOf } from './marks.ts';
import { calleePathOf, declaredBy, nameOf, pathOf } from './names.ts';
import { ancestorsOf, isFunction, nodesIn, type Syntax, textOf, wordsOf } from './syntax.ts';

export type CallSite = {
  readonly file: CompiledFile;
  readonly node: Syntax;
  readonly mark: string;
  /** The function that is called, and the object that has it. */
  readonly name: string;
  readonly receiver: string;
  /** The functions around it, the nearest first. */
  readonly functions: readonly Syntax[];
};

const writes =
  /^([mh]?set(nx)?|p?setex|hmset|get(set|del|ex)|del(ex|ifeq)?|unlink|p?expire(at)?|persist|rename(nx)?|h?(in|de)cr(by)?|hdel|[sz](add|rem\w*)|eval(sha)?|fcall|flush(db|all)|send_?command)(async|buffer)?$/i;
/** Any other method of a client may be a script that was defined as a command. */
const harmless =
  /^([mh]*get\w*|h?exists|p?ttl|h?keys|h?scan\w*|hlen|type|time|ping|info|dbsize|publish|p?(un)?subscribe|(un)?watch|discard|multi|pipeline|exec|script\w*|defineCommand|duplicate|(dis)?connect|quit|end|close|destroy|on|once|off|\w+Listeners?|is\w+|then|catch|finally|bind)(async)?$/i;
/** For a function that is not in the files, there is only its name. */
const renewalWords = /\b(extend|renew|renewal|prolong|heartbeat|watchdog|keep ?alive|unlock)\b/;

export function callSitesIn(file: CompiledFile): readonly CallSite[] {
  return nodesIn(file.top, /^CallExpression$/).map((node) => {
    const [name = '', receiver = ''] = calleePathOf(file, node)
      .filter((one) => one !== 'default')
      .toReversed();
    return { file, node, mark: markOf(file, node), name, receiver, functions: ancestorsOf(node).filter(isFunction) };
  });
}

export const callsParameter = ({ file, name, receiver, functions }: CallSite): boolean =>
  !receiver && functions.some((one) => declaredBy(file, one).includes(name));

/** The calls that may write to Redis themselves. */
export function commandsAmong(calls: readonly CallSite[]): readonly CallSite[] {
  const files = [...new Set(calls.map(({ file }) => file))];
  const namesOf = (kinds: RegExp, isWanted: (file: CompiledFile, node: Syntax) => boolean): readonly string[] =>
    files
      .flatMap((file) => nodesIn(file.top, kinds).map((node) => (isWanted(file, node) ? holderOf(file, node) : '')))
      .filter(Boolean);
  const maps = namesOf(/^NewExpression$/, (file, node) => /Map$/.test(textOf(file, node.getChild('VariableName'))));
  // As in `const remove = promisify(client.del)`.
  const aliases = namesOf(
    /^MemberExpression$/,
    (file, node) => node.nextSibling?.name !== 'ArgList' && writes.test(pathOf(file, node).at(-1) ?? ''),
  );
  const defined = new Set(namesOf(/^ParamList$/, () => true));
  const isWrite = ({ name, receiver, node }: CallSite): boolean =>
    writes.test(name) && !(name === 'set' && (maps.includes(receiver) || argumentsOf(node).length < 2));
  const clients = new Set(
    calls
      .filter((call) => isWrite(call) && (call.name !== 'set' || argumentsOf(call.node).length > 2))
      .map(({ receiver }) => receiver),
  );
  const isUnknown = ({ name, receiver }: CallSite): boolean =>
    !defined.has(name) &&
    (renewalWords.test(wordsOf(name)) ||
      (clients.has(receiver) && !/^(this)?$/.test(receiver) && !harmless.test(name)));
  return calls.filter((call) => isWrite(call) || aliases.includes(call.name) || isUnknown(call));
}

/** The name of the nearest variable, property or function that holds the node. */
function holderOf(file: CompiledFile, node: Syntax): string {
  const holders = [node, ...ancestorsOf(node)].filter(({ name }) => name !== 'ParamList');
  const holder = holders.find((one) => one.name === 'Block' || nameOf(file, one));
  return holder ? nameOf(file, holder) : '';
}

/** `some` and all calls that lead to one of them. */
export function withCallers(calls: readonly CallSite[], some: readonly CallSite[]): readonly CallSite[] {
  const reached = new Set(some);
  const names = new Set(['']);
  for (const { file, node, functions } of reached) {
    // A variable may hold a function that the call has returned, such as a release.
    const holders = [holderOf(file, node), functions.map((one) => nameOf(file, one)).find(Boolean) ?? ''];
    for (const name of holders.filter((one) => !names.has(one))) {
      names.add(name);
      for (const call of calls) if (call.name === name) reached.add(call);
    }
  }
  return [...reached];
}
