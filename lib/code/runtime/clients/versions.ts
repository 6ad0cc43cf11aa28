// The version of node-redis inside QuickJS. It records where the running code has met a difference between versions,
// so that versions which would have behaved the same need no search of their own.

/** The newest first. It also stands for later ones, and 3 for earlier ones. */
export const nodeRedisVersions: readonly number[] = [6, 5, 4, 3];

export type VersionNotes = {
  /** The versions that changed something that the code has used. */
  readonly changes: number[];
  /** The methods that the code has asked for, and that only other versions have. */
  readonly missing: string[];
};

export type SandboxVersion = {
  readonly notes: VersionNotes;
  /** Ask only where the answer matters, since it can cost another search. */
  isAtLeast(version: number): boolean;
  /** Hides these methods in the versions that lack them. */
  limit(prototype: object, names: readonly string[], isThere: () => boolean): void;
};

export function sandboxVersion(own: number): SandboxVersion {
  const notes: VersionNotes = { changes: [], missing: [] };
  return {
    notes,
    isAtLeast(version) {
      if (!notes.changes.includes(version)) notes.changes.push(version);
      return own >= version;
    },
    limit(prototype, names, isThere) {
      for (const name of names) {
        const method = Object.freeze(Reflect.get(prototype, name));
        Object.defineProperty(prototype, name, {
          enumerable: false,
          get() {
            if (isThere()) return method;
            if (!notes.missing.includes(name)) notes.missing.push(name);
            return undefined;
          },
          set(value: unknown) {
            Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
          },
        });
      }
    },
  };
}
