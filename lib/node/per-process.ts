/** One value for the whole process. The front and Next each load their own copies of a module, which must share it. */
export function perProcess<Value>(name: string, create: () => Value): Value {
  const values = globalThis as unknown as Record<symbol, Value | undefined>;
  const key = Symbol.for(`fencepost.${name}`);
  values[key] ??= create();
  return values[key];
}

/**
 * Makes Next's pages call the front's copy of a function. Each copy needs hundreds of calls to become fast, and that
 * one gets the most. In development each keeps its own, so that edits take effect.
 */
export const frontCopy = <Work>(name: string, work: Work): Work =>
  process.env.NODE_ENV === 'production' ? perProcess(name, () => work) : work;
