// Why a lock cannot be checked, and what its author can do about it.
import { CodeError } from '#lib/lock/index.ts';
import type { CodeFault, LockReading } from '../question.ts';

/** Its message and line are those of the first obstacle. */
export class CannotRun extends CodeError {
  readonly obstacles: readonly CodeFault[];
  /** Code to append to the file and fill in. Null if a wrapper would not help. */
  readonly wrapper: string | null;
  /** The lines of the obstacles count on through these. */
  readonly files: LockReading['files'];

  constructor(obstacles: readonly CodeFault[], wrapper: string | null, files: LockReading['files'] = []) {
    super(obstacles[0]?.words, { cause: obstacles[0]?.line });
    this.obstacles = obstacles;
    this.wrapper = wrapper;
    this.files = files;
  }
}
