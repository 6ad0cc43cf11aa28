// Programs: what a client does, line by line, and how it can end.
import type { LockOp } from './operation.ts';
import type { Ms, TimeWindow } from './time.ts';

export type Instruction =
  /** A client that does not get the lock jumps to line `else`, or ends the program without one. */
  | (LockOp & { readonly else?: number })
  /**
   * Jumps to line `else` if the client's own clock says that the lease is over, or that less than `atLeast` of it is
   * left. A jump past the last line ends the program.
   */
  | { readonly op: 'stillMine'; readonly else: number; readonly atLeast?: Ms }
  /** Jumps to line `else` unless the value that was read is 0, which means "available". */
  | { readonly op: 'ifFree'; readonly else: number }
  | { readonly op: 'read' }
  /**
   * Writes the value that was read plus one: the second half of a read-modify-write. With `within`, the resource
   * refuses the write if its wall clock says that it was sent longer ago than that.
   */
  | { readonly op: 'write'; readonly within?: Ms }
  /** Writes only if the value is still the one that was read. If not, jumps to line `else`, or ends the program. */
  | { readonly op: 'compareAndWrite'; readonly else?: number }
  | { readonly op: 'work'; readonly takes: TimeWindow }
  | { readonly op: 'goto'; readonly line: number };

/** What a line of code takes from the settings and the scene. lib/demo/program-code.ts writes them. */
export type CodeSlot =
  'acquire' | 'held' | 'options' | 'ttl' | 'renew' | 'minHold' | 'takes' | 'token' | 'readToken' | 'n' | 'one';
export type CodeText = string | readonly (string | { readonly slot: CodeSlot })[];

/** Each line has the code that is shown (`text`) and the operation that runs (`run`). */
export type Program = {
  readonly name: string;
  readonly lines: readonly { readonly text: CodeText; readonly run: Instruction }[];
  /** What the program does when its lock client reports that the lock is lost. Default: 'stop'. */
  readonly onLost?: 'stop' | 'ignore';
  /** The program stops when no more than this is left of its lease, unless the lease has been renewed by then. */
  readonly stopBefore?: Ms;
  /** A lock stays taken for at least this long, even if the work is done sooner (ShedLock's lockAtLeastFor). */
  readonly minHold?: Ms;
};

/** How a program ended. `taken`: another client already has the seat. `refused`: the resource fenced the access off. */
export type OpOutcome = 'done' | 'taken' | 'held' | 'lost' | 'timeout' | 'refused' | 'conflict' | 'deadlock';
