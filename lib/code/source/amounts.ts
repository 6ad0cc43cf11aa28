// Computes the numbers in an argument from the syntax tree, and the lengths of time that their names state.
import type { Ms } from '#lib/lock/index.ts';
import { argumentsOf, calleeOf, itemsOf, nameIn } from './calls.ts';
import { originFinder } from './origins.ts';
import { childrenOf, type ParsedText, type Syntax, textOf, wordsOf } from './syntax.ts';

/** `stated` comes from the first name with a unit that the number has passed through, such as `TTL_MS`. */
type Amount = { readonly value: number; readonly stated?: Ms };

/** These end a tangle of names, which then states nothing. */
const maxVisits = 2000;
const maxAmounts = 50;
/** A larger factor may convert the unit, or count something else. */
const maxPlainFactor = 10;
const keepsNumber = /^(Number|String|parseInt|parseFloat|ceil|floor|round|trunc|min|max|freeze)$/;

function withName(name: string, amounts: readonly Amount[]): readonly Amount[] {
  const words = wordsOf(name).replace('milli sec', 'millisec');
  const isMs = /\b(ms|msecs?|milli(s|secs?|seconds?)?)\b/.test(words);
  const isSeconds = /\b(secs?|seconds)\b| s$/.test(words);
  // `MS_PER_MINUTE` is a factor, and `THIRTY_SECONDS` may be in any unit.
  const isConstant = /\b(per|minute|hour|day|\d+|one|two|three|five|ten|\w+teen|(twen|thir|for|fif|six|nine)ty)\b/.test(
    words,
  );
  if (isMs === isSeconds || isConstant) return amounts;
  return amounts.map(({ value, stated = isMs ? value : 1000 * value }) => ({ value, stated }));
}

/** `converts`: the number 1000 is written as an operand. */
function computed(sign: string, a: Amount, b: Amount, converts: boolean): Amount | [] {
  const value = { '*': a.value * b.value, '/': a.value / b.value, '+': a.value + b.value, '-': a.value - b.value }[
    sign
  ];
  if (value === undefined) return [];
  const isSum = sign === '+' || sign === '-';
  if (converts && !isSum) return { value, stated: a.stated ?? b.stated };
  // In `5 * SECONDS`, the name is that of a factor.
  const main = [a, b].find(
    (one) => one.stated && one.value !== 1000 && Math.max(value / one.value, one.value / value) <= maxPlainFactor,
  );
  return { value, stated: main?.stated && (main.stated * value) / main.value };
}

/** Returns all numbers that an expression may be, or may contain if it is a list or an object. */
export function amountReader(file: ParsedText): (expression: Syntax) => readonly Amount[] {
  const originsOf = originFinder(file);
  const open = new Set<string>();
  let visits = 0;
  function read(node: Syntax | null | undefined): readonly Amount[] {
    const place = `${node?.name} ${node?.from} ${node?.to}`;
    visits += 1;
    if (!node || open.has(place) || visits > maxVisits) return [];
    open.add(place);
    const amounts = amountsIn(node).slice(0, maxAmounts);
    open.delete(place);
    return amounts;
  }
  function amountsIn(node: Syntax): readonly Amount[] {
    const children = childrenOf(node);
    const [first, second, third] = children;
    switch (node.name) {
      case 'Number':
      case 'String': {
        const value = Number(nameIn(file, node) || textOf(file, node).replaceAll('_', ''));
        return value > 0 ? [{ value }] : [];
      }
      case 'VariableName':
      case 'PropertyDefinition':
      case 'PropertyName':
      case 'MemberExpression':
        return withName(nameIn(file, node), originsOf(node).flatMap(read));
      case 'BinaryExpression': {
        if (second?.name === 'LogicOp') {
          // A default is in the unit of the setting that it replaces.
          const setting = first?.name === 'CallExpression' ? argumentsOf(first)[0] : first;
          return [...read(first), ...withName(nameIn(file, setting), read(third))];
        }
        if (second?.name !== 'ArithOp') return second?.name === 'CompareOp' ? [] : read(first);
        const converts = [first, third].some((one) => one?.name === 'Number' && read(one)[0]?.value === 1000);
        const right = read(third);
        return read(first).flatMap((a) => right.flatMap((b) => computed(textOf(file, second), a, b, converts)));
      }
      case 'CallExpression':
        if (calleeOf(file, node) === 'toString') return read(first?.firstChild);
        return keepsNumber.test(calleeOf(file, node)) ? argumentsOf(node).flatMap(read) : [];
      case 'ObjectExpression':
        return itemsOf(node).flatMap(({ lastChild }) => read(lastChild));
      case 'ConditionalExpression':
        return children.slice(1).flatMap(read);
      default:
        return /^((Array|Parenthesized|Postfix|Unary)Expression|TemplateString|Interpolation)$/.test(node.name)
          ? children.flatMap(read)
          : [];
    }
  }
  return (expression) => {
    visits = 0;
    const amounts = read(expression);
    return visits > maxVisits ? [] : amounts;
  };
}
