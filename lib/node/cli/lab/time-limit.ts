import { createContext, Script } from 'node:vm';
import { codeError } from '#lib/lock/index.ts';

const maxSecondsPerStep = 20;
const callStep = new Script('step()');
const watched = createContext();

/** QuickJS cannot stop inside one built-in function, such as `join` on a huge list. Node can. */
export function inTime<T>(step: () => T): T {
  try {
    return callStep.runInContext(Object.assign(watched, { step }), { timeout: 1000 * maxSecondsPerStep });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    throw codeError(`The code has computed for ${maxSecondsPerStep} seconds without an end.`, null);
  }
}
