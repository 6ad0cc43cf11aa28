// Tells from the code which version of node-redis it is written for. Commands such as SETNX and EXPIRE give true or
// false in version 4, and 1 or 0 from version 5 on. Only a strict comparison can tell the two apart.

/** The code compares something with true or false, and no result of these commands with a number. */
export function expectsBooleans(text: string): boolean {
  if (!/[!=]== ?(true|false)\b|\b(true|false) ?[!=]==/.test(text)) return false;
  const method = /\.(?:[hm]?setNX|p?expire(?:At)?|persist|hExists)/.source;
  const args = /\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)/.source;
  const assigned = new RegExp(`\\b(\\w{1,60}) ?=[^=;\\n]{0,200}${method}\\(`, 'gi');
  const results = [`${method}${args}\\)?`, ...new Set([...text.matchAll(assigned)].map(([, name]) => `\\b${name}`))];
  return !new RegExp(`(${results.slice(0, 50).join('|')}) ?[!=]== ?[01]\\b`, 'i').test(text);
}
