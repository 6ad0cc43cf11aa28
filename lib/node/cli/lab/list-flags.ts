// Flags that take several values: --fault, --option and --property. Each may be repeated, or have its values after it,
// with commas or spaces between them.
import { faultKinds, properties } from '#lib/lock/index.ts';
import { UsageError } from '../usage-error.ts';
import { noSuch } from './suggest.ts';

type ListFlag = {
  /** Between two values. A comma also stands between the targets of one fault. */
  readonly between: RegExp;
  /** Is this word a further value, and not the name of a scenario? */
  goesOn(word: string): boolean;
};

const lists: { readonly [flag: string]: ListFlag } = {
  fault: {
    between: new RegExp(`[\\s,]+(?=[A-Za-z-]+:|(?:${faultKinds.join('|')})$)`),
    goesOn: (word) => word.includes(':') || faultKinds.some((kind) => kind === word),
  },
  option: { between: /[\s,]+(?=[A-Za-z]+=)/, goesOn: (word) => word.includes('=') },
  property: { between: /[\s,]+/, goesOn: (word) => properties.some(({ id }) => word.split(',').includes(id)) },
};

export function isList(flag: string): boolean {
  return Object.hasOwn(lists, flag);
}

export function isFurtherValue(flag: string, word: string): boolean {
  return isList(flag) && (lists[flag]?.goesOn(word) ?? false);
}

/** `texts` are all that were given for this flag. */
export function valuesOf(flag: string, texts: readonly string[]): readonly string[] {
  const list = isList(flag) ? lists[flag] : undefined;
  if (!list) return texts;
  const values = texts.join(' ').trim().split(list.between);
  return flag === 'fault' ? values.map(exactFault) : values;
}

/** Writes a clock's rate as a fraction, and names a mistake in the kind or the count. */
function exactFault(text: string): string {
  const [, name = '', way = '', rest = ''] = /^([^:@=]*?)(-in|-out)?([:@=].*)?$/.exec(text) ?? [];
  if (!faultKinds.some((kind) => kind === name)) throw new UsageError(noSuch('fault', name, faultKinds));
  if (!rest.startsWith(':')) throw new UsageError(`a fault needs a count; did you mean '${name}${way}:1${rest}'?`);
  if (name !== 'clockRate') return text;
  return text.replace(/=(\d{1,3})(?:\.(\d{1,4}))?$/, (_, whole: string, digits = '') => {
    const ticks = Number(whole + digits);
    const per = 10 ** digits.length;
    const common = divisor(ticks, per);
    return `=${ticks / common}/${per / common}`;
  });
}

function divisor(a: number, b: number): number {
  return b === 0 ? a : divisor(b, a % b);
}
