// Reads how an acquire says “you have the lock”, from what it returns when the lock is free and when it is taken.
// What is in Redis plays no part: code that says so without having the lock has a bug, which the search must see.
import type { ValueShape } from '../../runtime/imports/parts.ts';
import { nodesIn, parseSource, type Syntax, textOf, wordsOf } from '../../source/syntax.ts';

export type AcquireAnswers = {
  readonly free: ValueShape;
  /** Undefined if it throws or goes on waiting. */
  readonly taken: ValueShape | undefined;
  /** It has tried more than once, so `taken` may be a success too. */
  readonly hasWaited: boolean;
};

const successNames =
  /^(is |was |has |did )?(lock )?(acquired|success|successful|succeeded|ok|locked|obtained|granted|got|held|claimed|owner|leader)( lock)?$/;
const isTruthy = ({ kind, value }: ValueShape): boolean => (kind === 'plain' ? Boolean(value) : kind !== 'undefined');
const isWord = ({ value }: ValueShape): boolean => typeof value === 'string' && /^[a-z_ ]+$/i.test(value);
export const memberText = (name: string): string =>
  /^\d+$/.test(name)
    ? `[${name}]`
    : name.startsWith('[')
      ? name
      : /^[\w$]+$/.test(name)
        ? `.${name}`
        : `[${JSON.stringify(name)}]`;

/** A condition on `name` that is true if the lock was not got. `false` if it never returns then; null if unclear. */
export function failureTest(name: string, answers: AcquireAnswers): string | null {
  const { free, taken, hasWaited } = answers;
  const isSame = taken !== undefined && taken.kind === free.kind && taken.value === free.value;
  if (free.kind === 'undefined' || free.value === null) {
    if (isSame && !hasWaited) return null;
    return `${name} !== ${free.kind === 'undefined' ? 'undefined' : 'null'}`;
  }
  if (!isTruthy(free) || free.kind === 'error' || free.kind === 'stub') return null;
  if (free.kind === 'object' && (!taken || !isTruthy(taken) || taken.kind === 'object'))
    return memberTest(name, answers);
  if (!taken || !isTruthy(taken) || isSame) return `!${name}`;
  if (taken.kind === 'error') return `!${name} || ${name} instanceof Error`;
  if (free.value === true || isWord(free)) return `${name} !== ${JSON.stringify(free.value)}`;
  if (typeof free.value === 'number' && Number(taken.value) < 0) return `!(${name} > 0)`;
  const type = free.kind === 'plain' ? typeof free.value : free.kind;
  if (taken.kind !== free.kind || typeof taken.value !== typeof free.value)
    return `!${name} || typeof ${name} !== '${type}'`;
  return isWord(taken) ? `!${name} || ${name} === ${JSON.stringify(taken.value)}` : `!${name}`;
}

function memberTest(name: string, { free, taken, hasWaited }: AcquireAnswers): string | null {
  const members = Object.entries(free.members ?? {});
  const at = (member: string): string => `${name}?.${memberText(member).replace(/^\./, '')}`;
  const flags = members.filter(([member, { value }]) => value === true && successNames.test(wordsOf(member)));
  const other = (member: string): ValueShape => taken?.members?.[member] ?? { kind: 'undefined' };
  const isStatus = (member: string, own: ValueShape): boolean =>
    /^(status|state|result|kind|type|outcome|code)$/.test(member) && isWord(own);
  const statuses = members.filter(([member, own]) => isStatus(member, own));
  const tests = [
    ...flags.map(([member]) => `!${at(member)}`),
    ...statuses.map(([member, { value }]) => `${at(member)} !== ${JSON.stringify(value)}`),
  ];
  if (taken?.kind !== 'object') return tests.join(' || ') || `!${name}`;
  const isTold = [...flags, ...statuses].some(([member, { value }]) => other(member).value !== value);
  if (flags.length > 0 && hasWaited && !isTold) return tests.join(' || ');
  if (isTold) return tests.join(' || ');
  const lost = members.filter(([member, own]) => isTruthy(own) && !isTruthy(other(member)));
  const [missing] = lost.toSorted(([, a], [, b]) => Number(b.value === true) - Number(a.value === true));
  if (missing) return `!${at(missing[0])}`;
  const gained = Object.entries(taken.members ?? {}).find(
    ([member, own]) =>
      isTruthy(own) &&
      !isTruthy(free.members?.[member] ?? { kind: 'undefined' }) &&
      (!hasWaited || own.kind === 'error' || /err|fail|busy/i.test(member)),
  );
  if (gained) return `!${name} || ${at(gained[0])}`;
  // Such as `isHeld()`, or a code that differs: the answer is there, but its meaning would be a guess.
  const isHidden = members.some(([member, own]) =>
    own.kind === 'function'
      ? /^(is|has|was)[A-Z]|^(acquired|locked|held)$/.test(member)
      : /^(code|status|0)$/.test(member) && own.value !== other(member).value,
  );
  return isHidden && !hasWaited ? null : tests.join(' || ') || `!${name}`;
}

/** What an acquire that could not run returns, as far as its text tells. It serves only the wrapper to fill in. */
export function writtenAnswer(body: string): ValueShape {
  const file = parseSource(
    `class A { ${body} }`.replace(/^class A \{ ((async\s*)?(function\b|\([^)]*\)\s*=>)[\s\S]*) \}$/, '($1)'),
  );
  const returns = nodesIn(file.top, /^ReturnStatement$/);
  const names = returns
    .flatMap((node) => nodesIn(node, /^Property$/, /^(Property|ArgList)$/))
    .map((node) => textOf(file, node.getChild('PropertyDefinition')));
  const memberOf = (name: string): ValueShape =>
    /release|unlock/i.test(name)
      ? { kind: 'function' }
      : { kind: 'plain', value: successNames.test(wordsOf(name)) || name };
  if (names.length > 0)
    return { kind: 'object', members: Object.fromEntries(names.map((name) => [name, memberOf(name)])) };
  const isHandle = (node: Syntax): boolean =>
    /^return\s+(lock|handle|lease)\b(?![.(])|\.acquire\(/.test(textOf(file, node));
  if (returns.some(isHandle)) return { kind: 'object' };
  const hasToken = returns.some((node) =>
    /(return|\?|&&)[\s(]*\w*(token|value|id|identifier|owner)\b/i.test(textOf(file, node)),
  );
  return { kind: 'plain', value: hasToken ? 'token' : true };
}

const isNumber = ({ value }: ValueShape): boolean => typeof value !== 'boolean' && Number(value) > 0;

/** The first value of a counter, which the caller may use as a fencing token whatever its name. */
export const hasCount = (shape: ValueShape, taking: readonly (readonly string[])[]): boolean =>
  /\bincr/i.test(taking.join()) &&
  [shape, ...Object.values(shape.members ?? {})].some(({ value }) => `${value}` === '1');

/** The way from `name` to a token, if the code calls it a fencing token. */
export function fenceIn(name: string, shape: ValueShape | undefined, body: string): string {
  const members = Object.entries(shape?.members ?? {}).filter(([, one]) => isNumber(one));
  const isSaid = /fenc(e|ing)/i.test(body);
  const [member] =
    members.find(([one]) => /fenc/i.test(one)) ?? members.find(([one]) => isSaid && one === 'token') ?? [];
  return member
    ? name + memberText(member)
    : shape && isNumber(shape) && isSaid && /incr/i.test(body) && /fenc\w*\s*[;)\n]|fencing.?token/i.test(body)
      ? name
      : '';
}
