// Cookies in memory. Tests that share modules get this file in place of `next/headers`
// (lib/node/install/typescript-hooks.mjs).
export const jar = new Map<string, string>();

export const cookies = async () => ({
  get: (name: string) => (jar.has(name) ? { name, value: jar.get(name) } : undefined),
  set: (name: string, value: string) => void jar.set(name, value),
});
