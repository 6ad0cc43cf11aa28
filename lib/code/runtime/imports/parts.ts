// What the parts that load a real file share, and what they report to the code outside the sandbox.
import type { Host, SandboxLoader, SandboxModules } from '../host.ts';

/** A value inside the sandbox, as JSON. */
export type ValueShape = {
  readonly kind: 'plain' | 'undefined' | 'function' | 'object' | 'error' | 'client' | 'stub';
  readonly value?: string | number | boolean | null;
  /** The same for one object under two names. */
  readonly id?: number;
  /** Of a function: its text, then those of the classes that it extends. */
  readonly texts?: readonly string[];
  readonly members?: { readonly [name: string]: ValueShape };
  readonly className?: string;
  /** Of a class: the names of its methods. */
  readonly methods?: readonly string[];
};

export type SandboxNotes = {
  /** What `ctx.note` was first given, by the client's name and then the note's. */
  readonly values: { [who: string]: { [name: string]: ValueShape } };
  /** The imports that got a stub. */
  readonly stubs: string[];
  /** The application's own functions that count as random for their names alone. */
  readonly random: string[];
  /** The stubs that have decided a branch, with its line, and those that were called and are no logger. */
  readonly branches: { [label: string]: number | null };
  /** Those that were tested and count as true: the client, and what says that it is set up or connected. */
  readonly guards: { [label: string]: number | null };
  readonly called: { [label: string]: number | null };
  /** What the code has caught, and what Redis has answered as an error. */
  readonly errors: { readonly words: string; readonly line: number | null; readonly isReply: boolean }[];
  /** A stub for one of the application's services has passed a command on to the client. */
  wrapper: string | null;
  /** The line of the first error that was noted. */
  thrownAt: number | null;
  /** A stub whose name says that it is a length of time. Some clients drop an expiry that is no number. */
  duration: string | null;
};

export type StubSettings = BranchSettings & {
  /** Names on which the code calls commands, and those of the commands that it defines. */
  readonly clientNames: readonly string[];
  readonly definedCommands: readonly string[];
  /** Names that the code calls, or whose members it reads. */
  readonly objectNames: readonly string[];
};

export type BranchSettings = {
  /** The stub that decides its branches the other way. */
  readonly flipped: string | null;
  /** The stubs whose branches are known to change nothing. Null allows all, to find them. */
  readonly harmless: readonly string[] | null;
};

export type ImportParts = {
  readonly host: Host;
  readonly notes: SandboxNotes;
  readonly sleep: (ms: number) => Promise<unknown>;
  /** The connected client of this process. */
  readonly client: () => Record<string | symbol, unknown>;
};

export type StubState = {
  readonly labels: WeakMap<object, string>;
  /**
   * Of this process: the stub that was last used as a number and so has made a NaN; whether timers are left
   * out, as those of an imported file's background work and of a trial that is over are; whether loading is over.
   */
  readonly current: () => { counted?: string; dropsTimers?: boolean; isCalled?: boolean };
  /** Ends the check without a verdict. */
  dependsOn(label: string, how: string): never;
  is(sort: 'quiet' | 'client' | 'readiness' | 'wrapper' | 'key' | 'duration', label: string): boolean;
};

export type SandboxStubs = StubState & { make(label: string): unknown };

export type SandboxWatch = { share(locals: object): void };
export type SandboxModuleFile = (
  this: unknown,
  exports: object,
  require: (path: unknown) => unknown,
  module: object,
  watch: SandboxWatch,
  free: object,
) => unknown;

export type ModulePlan = {
  /** For each import: the number of its file, or else the name of the variable that holds it. */
  readonly imports: { readonly [path: string]: number | string | null };
  readonly freeNames: readonly string[];
  /** The files that it waits for, if it or one of them has an `await` outside all functions. */
  readonly waitsFor: readonly number[] | null;
};

export type LoadingParts = ImportParts & {
  readonly files: readonly SandboxModuleFile[];
  readonly modules: SandboxModules;
  readonly stubs: SandboxStubs;
  readonly watch: object;
  readonly shapeOf: (value: unknown) => ValueShape;
  /** Evaluates the wrapper among the variables of the main file. */
  readonly wrap: (scope: object) => ReturnType<SandboxLoader>;
};
