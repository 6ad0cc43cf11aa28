// Numbers as people type them. A comma may only separate thousands. In half of the world it is a decimal point, so any
// guess would be wrong for one half. Therefore `4,4` gives a message and is never read as 44.

export type Typed =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'number'; readonly number: number }
  /** What to type instead. */
  | { readonly kind: 'refused'; readonly why: string };

/** Digits, or groups of three with one kind of separator, then perhaps a decimal point and more digits. */
const plain = /^([-−+]?)(\d*|[1-9]\d{0,2}(?:([,_\s])\d{3})(?:\3\d{3})*)(\.\d*)?$/;
const decimalComma = /^([-−+]?\d+),(\d+)$/;

export function typedNumber(text: string): Typed {
  const typed = text.trim();
  if (typed === '') return { kind: 'nothing' };
  const [, sign = '', whole = '', , rest = ''] = plain.exec(typed) ?? [];
  const digits = whole.replaceAll(/\D/g, '');
  const number = Number(`${digits}${rest}`);
  // No answer has this many digits, and a number could not hold them exactly.
  if (/\d/.test(`${digits}${rest}`) && Number.isFinite(number)) {
    return { kind: 'number', number: sign === '-' || sign === '−' ? 0 - number : number };
  }
  const comma = decimalComma.exec(typed);
  if (comma) return { kind: 'refused', why: `Type a decimal point, not a comma: ${comma[1]}.${comma[2]}.` };
  return { kind: 'refused', why: `“${typed}” is not a plain number. Type digits, such as 40, 1,000 or 4.4.` };
}

/** The number that was typed, or null. */
export function numberIn(text: string): number | null {
  const typed = typedNumber(text);
  return typed.kind === 'number' ? typed.number : null;
}
