// Tells from the code which version of node-redis it is written for. Commands such as SETNX and EXPIRE give true or
// false in version 4, and 1 or 0 from version 5 on. Only a strict comparison can tell the two apart.

/** The code compares something with true or false, and no result of these commands with a number. */
export function expectsBooleans(text: string): boolean {
  const call = String.raw`\.(?:[hm]?setNX|p?expire(?:At)?|persist|hExists|sIsMember)\([^;\n]*`;
  const isNumber = String.raw`\s*[!=]==\s*[01]\b`;
  const results = [...text.matchAll(new RegExp(String.raw`(\w+)\s*=[^=;\n]*${call}`, 'gi'))].map(([, name]) => name);
  const compared = new RegExp(`(?:${[String.raw`${call}\)`, ...results].join(String.raw`|\b`)})${isNumber}`, 'i');
  return /[!=]==\s*(true|false)\b|\b(true|false)\s*[!=]==/.test(text) && !compared.test(text);
}
