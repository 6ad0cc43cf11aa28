// The only way to the browser's storage. If that is full or forbidden, values last as long as the page.

type Area = 'localStorage' | 'sessionStorage';

const unstored: Readonly<Record<Area, Map<string, string>>> = { localStorage: new Map(), sessionStorage: new Map() };

export function readText(key: string, area: Area = 'localStorage'): string | null {
  try {
    return unstored[area].get(key) ?? globalThis[area].getItem(key);
  } catch {
    return null;
  }
}

/** Null removes the key. */
export function writeText(key: string, text: string | null, area: Area = 'localStorage'): void {
  unstored[area].delete(key);
  try {
    if (text === null) globalThis[area].removeItem(key);
    else globalThis[area].setItem(key, text);
  } catch {
    if (text === null) return;
    // The next page must not find an older value.
    writeText(key, null, area);
    unstored[area].set(key, text);
  }
}

/** As JSON; null if there is none, or it is damaged. */
export function readLocal(key: string, area?: Area): unknown {
  try {
    return JSON.parse(readText(key, area) ?? 'null');
  } catch {
    return null;
  }
}

export function writeLocal(key: string, value: unknown, area?: Area): void {
  writeText(key, value === null ? null : JSON.stringify(value), area);
}

/** Whether a key that starts like this will be lost with the page. */
export const isUnstored = (prefix: string): boolean =>
  [...unstored.localStorage.keys()].some((key) => key.startsWith(prefix));

function storedKeys(area: Area): readonly string[] {
  try {
    return typeof window === 'undefined' ? [] : Object.keys(globalThis[area]);
  } catch {
    return [];
  }
}

/** Sorted. */
export function localKeys(prefix: string, area: Area = 'localStorage'): readonly string[] {
  return [...new Set([...storedKeys(area), ...unstored[area].keys()])].filter((key) => key.startsWith(prefix)).sort();
}
