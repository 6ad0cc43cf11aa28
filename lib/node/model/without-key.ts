// Takes the key out of a server's text.

/** A sign as it is, or as an address or JSON escapes it. JSON within JSON has more backslashes. */
function patternOf(sign: string): string {
  const code = sign.charCodeAt(0).toString(16).padStart(4, '0');
  return `(?:\\\\{0,7}\\u${code}|\\\\{1,4}u${code}|%${code.slice(2)})`;
}

export const withoutKey = (text: string, key: string): string =>
  text.replace(new RegExp(key.split('').map(patternOf).join(''), 'gi'), '…');
