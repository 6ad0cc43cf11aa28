// Opens a lock as people have it at work, and says how it is called.
import type { LockFiles, LockReading } from '../question.ts';
import { type Interpreter, openSandbox, type Sandbox } from '../sandbox/interpreter.ts';

export type OpenedLock = {
  readonly sandbox: Sandbox;
  readonly reading: LockReading;
  /** The file exports `withLock(ctx, work)` itself. */
  readonly takesContext: boolean;
};

/** Throws a `CodeError` if the code cannot run. */
export function openLock(interpreter: Interpreter, { source }: LockFiles): OpenedLock {
  const reading: LockReading = { entry: 'withLock', otherEntries: [], client: 'ioredis', standIns: [], files: [] };
  return { sandbox: openSandbox(interpreter, source), reading, takesContext: true };
}
