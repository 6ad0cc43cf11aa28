// Runs the learner's code in QuickJS, which has no network, no storage and limits on time and memory.
import variant from '@jitl/quickjs-wasmfile-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSHandle,
  type QuickJSWASMModule,
  Scope,
} from 'quickjs-emscripten-core';
import { type Code, type CodeError, type CodeTurn, codeError, type NodeId, type Played } from '#lib/lock/index.ts';
import type { Thrown } from '../guest/host.ts';
import { compile, keepsState } from './compile.ts';
import { explained } from './errors.ts';
import { fileName, guest } from './guest.ts';
import { maxChecksPerTurn, maxJobsPerTurn, maxMegabytes, maxReportLength, maxStackBytes } from './limits.ts';

export type Interpreter = QuickJSWASMModule;

export type Sandbox = {
  /** All of the learner's code. Line numbers count in it. */
  readonly text: string;
  /** The code has a function to release the lock, and it is called after the work. */
  readonly hasRelease: boolean;
  codeWith(ttl: number): Code;
  /** Grows with the time that the code has taken, but is the same on every machine. */
  work(): number;
  close(): void;
};

const pagesPerMegabyte = 16;

export function loadInterpreter(wasm: ArrayBuffer | Uint8Array): Promise<Interpreter> {
  const wasmMemory = new WebAssembly.Memory({
    initial: 16 * pagesPerMegabyte,
    maximum: maxMegabytes * pagesPerMegabyte,
  });
  return newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmBinary: new Uint8Array(wasm).buffer, wasmMemory }));
}

/** Throws a `CodeError`, now or when the code runs. */
export function openSandbox(interpreter: Interpreter, source: string): Sandbox {
  const script = compile(source);
  const scope = new Scope();
  const runtime = scope.manage(interpreter.newRuntime({ maxStackSizeBytes: maxStackBytes }));
  const context = scope.manage(runtime.newContext());
  let checks = 0;
  let work = 0;
  runtime.setInterruptHandler(() => {
    work += 20;
    checks += 1;
    return checks > maxChecksPerTurn;
  });

  const errorOf = (handle: QuickJSHandle): CodeError => {
    checks = 0;
    const { name, message, stack = '' } = handle.consume(context.dump) ?? {};
    const place = new RegExp(`${fileName}:(\\d+)`).exec(stack);
    return explained(source, { name, words: message, line: place ? Number(place[1]) : null });
  };
  const resultOf = (result: ReturnType<typeof context.evalCode>): QuickJSHandle => {
    if (result.error) throw errorOf(result.error);
    return result.value;
  };
  const close = (): void => scope.dispose();

  try {
    const file = scope.manage(resultOf(context.evalCode(script, fileName)));
    const setUp = scope.manage(resultOf(context.evalCode(guest, 'fencepost')));
    const host = scope.manage(resultOf(context.callFunction(setUp, context.undefined, file)));
    const [give, take] = ['give', 'take'].map((name) => scope.manage(context.getProp(host, name))) as [
      QuickJSHandle,
      QuickJSHandle,
    ];

    const giveTurn = (message: object): void => {
      checks = 0;
      work = work + 1;
      const text = context.newString(JSON.stringify(message));
      resultOf(text.consume((handle) => context.callFunction(give, context.undefined, handle))).dispose();
      const jobs = runtime.executePendingJobs(maxJobsPerTurn);
      if (jobs.error) throw errorOf(jobs.error);
      if (runtime.hasPendingJob()) throw explained(source, { words: 'interrupted', line: null });
    };
    const report = (): Played => {
      const wasInterrupted = checks > maxChecksPerTurn;
      checks = 0;
      const text = resultOf(context.callFunction(take, context.undefined)).consume(context.getString);
      if (text.length > maxReportLength) throw codeError('The code sends values that are too long.', null);
      const { fault, ...played } = JSON.parse(text) as Played & { readonly fault?: Thrown };
      if (fault || wasInterrupted)
        throw explained(source, fault ?? { name: 'InternalError', words: 'interrupted', line: null });
      return played;
    };
    /** Where each client's code stands. It goes on from there if it can. */
    const latest = new Map<NodeId, CodeTurn | undefined>();
    const play = (id: NodeId, ttl: number, turns: readonly CodeTurn[]): Played => {
      const from = turns.length > 1 && latest.get(id) === turns.at(-2) ? turns.length - 1 : 0;
      latest.set(id, turns.at(-1));
      for (let at = from; at < turns.length; at += 1) giveTurn({ id, ttl, isFirst: at === 0, ...turns[at] });
      return report();
    };
    const codeWith = (ttl: number): Code => ({
      keepsState: keepsState(source),
      play: (id, turns) => play(id, ttl, turns),
    });
    return { text: source, hasRelease: false, codeWith, work: () => work, close };
  } catch (error) {
    close();
    throw error;
  }
}
