// Evaluates the formulas of a rubric and the conditions of an answer. Nothing is run as code: jsep parses, and this
// walks its tree.
import jsep from 'jsep';
import type { RowValues } from '../rubric.ts';

export type Expression = jsep.CoreExpression;
export type Value = RowValues[string];

export const maxCondition = 400;

/** Null if the text is not one whole expression. */
export function parseExpression(text: string): Expression | null {
  try {
    const tree = jsep(text) as Expression;
    return tree.type === 'Compound' ? null : tree;
  } catch {
    return null;
  }
}

const arithmetic: Readonly<Record<string, (one: number, two: number) => Value>> = {
  '+': (one, two) => one + two,
  '-': (one, two) => one - two,
  '<': (one, two) => one < two,
  '<=': (one, two) => one <= two,
  '>': (one, two) => one > two,
  '>=': (one, two) => one >= two,
};

function combine(operator: string, one: Value, two: Value): Value {
  if (operator === '&&') return Boolean(one && two);
  if (operator === '||') return Boolean(one || two);
  const isSame = one === null || two === null ? one === two : Number(one) === Number(two);
  if (operator === '==' || operator === '!=') return isSame === (operator === '==');
  // As in SQL, a comparison with null is never true.
  return one === null || two === null ? null : (arithmetic[operator]?.(Number(one), Number(two)) ?? Number.NaN);
}

/** A name without a value is null. What cannot be evaluated is NaN. */
export function evaluate(text: string, values: RowValues): Value {
  function walk(part: jsep.Expression | null): Value {
    const node = part as Expression | null;
    switch (node?.type) {
      case 'Literal':
        return typeof node.value === 'string' || node.value instanceof RegExp ? Number.NaN : node.value;
      case 'Identifier':
        return Object.hasOwn(values, node.name) ? values[node.name]! : null;
      case 'UnaryExpression':
        return node.operator === '!' ? !walk(node.argument) : combine(node.operator, 0, walk(node.argument));
      case 'BinaryExpression':
        return combine(node.operator, walk(node.left), walk(node.right));
      default:
        return Number.NaN;
    }
  }
  return walk(parseExpression(text));
}
