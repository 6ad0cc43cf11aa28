// Writes numbers as C's printf does, since Lua and Redis use it.

/** `%.14g`, which is how Lua 5.1 writes a number: 5 has no fraction, and 15 digits get an exponent. */
export function numberText(number: number, digits = 14): string {
  if (!Number.isFinite(number)) return Number.isNaN(number) ? 'nan' : number < 0 ? '-inf' : 'inf';
  if (Object.is(number, -0)) return '-0';
  if (Number.isSafeInteger(number) && Math.abs(number) < 10 ** digits) return String(number);
  const exponent = Number(number.toExponential(digits - 1).split('e')[1]);
  const isPlain = exponent >= -4 && exponent < digits;
  const text = isPlain ? number.toFixed(digits - 1 - exponent) : exponentText(number, digits - 1);
  return text.includes('.') ? text.replace(/\.?0*(?=e|$)/, '') : text;
}

/** `%e` */
export function exponentText(number: number, decimals: number): string {
  return number.toExponential(decimals).replace(/e([+-])(\d)$/, 'e$10$2');
}

/** `%f`. It rounds an exact half to the even digit, which `toFixed` does not. */
export function fixedText(number: number, decimals: number): string {
  if (!Number.isFinite(number)) return numberText(number);
  if (Math.abs(number) >= 1e21) return `${BigInt(number)}${(0).toFixed(decimals).slice(1)}`;
  const isHalf = Math.abs(number * 2 ** (decimals + 1)) % 2 === 1;
  const cut = number.toFixed(decimals + 1).replace(/\.?\d$/, '');
  return isHalf && /[02468]$/.test(cut) ? cut : number.toFixed(decimals);
}

/** A cast to a 64-bit integer. On x86, a number that does not fit becomes the smallest one. */
export function truncated(number: number): number {
  return Math.abs(number) < 2 ** 63 ? Math.trunc(number) + 0 : -(2 ** 63);
}
