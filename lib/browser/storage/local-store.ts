// JSON in localStorage. If that is full or forbidden, values last as long as the page.
const unstored = new Map<string, unknown>();

export function readLocal(key: string): unknown {
  try {
    return unstored.get(key) ?? JSON.parse(localStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/** Null removes the key. */
export function writeLocal(key: string, value: unknown): void {
  unstored.delete(key);
  try {
    if (value === null) localStorage.removeItem(key);
    else localStorage.setItem(key, JSON.stringify(value));
  } catch {
    if (value !== null) unstored.set(key, value);
  }
}

function storedKeys(): readonly string[] {
  try {
    return typeof window === 'undefined' ? [] : Object.keys(localStorage);
  } catch {
    return [];
  }
}

/** Sorted. */
export function localKeys(prefix: string): readonly string[] {
  return [...new Set([...storedKeys(), ...unstored.keys()])].filter((key) => key.startsWith(prefix)).sort();
}
