// Recognizes a file that brings its own wrapper: `withLock(ctx, work)` as in the exercises, or one that was pasted.
import { errorIn } from '../../source/syntax.ts';
import type { LockProject } from '../files/project.ts';
import type { WrapperRun } from './harness.ts';
import { namesIn } from './holders.ts';
import { signatureOf } from './signature.ts';

export type OwnWrapper = {
  readonly name: string;
  readonly callee: string;
  readonly isExported: boolean;
  /** Its `ctx.redis` is an ioredis client, however the code calls it. */
  readonly takesIoredis: boolean;
};

const contextNames = /^(redis|key|id|ttl|now|sleep)$/;

export function ownWrapperIn(project: LockProject, file: WrapperRun): OwnWrapper | undefined {
  const functions = namesIn(file).filter(({ shape }) => shape.kind === 'function');
  const { exports } = file.notes.values.A?.made?.members ?? {};
  const usual = [exports?.members?.withLock, exports?.members?.default, exports].find(
    (one) => one?.kind === 'function',
  );
  const found = functions.find(({ name }) => name === 'fencepost');
  if (found) return { ...found, takesIoredis: false };
  const own = functions.find(({ name, shape }) => {
    if (shape.id !== usual?.id && name !== 'withLock') return false;
    const { parameters, body } = signatureOf(project, shape);
    const [first, second, ...others] = parameters;
    if (/^class\b/.test(body) || shape.methods?.length || others.some(({ isOptional }) => !isOptional)) return false;
    // Such as `(...args) => …`, or a program that is still empty.
    if (!first) return name === 'withLock';
    if (!second && name !== 'withLock') return false;
    if (first.pattern)
      return (
        first.pattern.every((one) => one.hasDefault || contextNames.test(one.name)) &&
        (first.pattern.some((one) => one.name === 'redis') || second?.name === 'work')
      );
    const context = first.name.replace(/\$/g, '\\$');
    const reads = new RegExp(`\\b${context}\\.redis\\b|\\bredis\\b[^;]*\\}\\s*=\\s*${context}\\b`).test(body);
    return (
      /^_?(ctx|context)?$/.test(first.name) ||
      (reads && !/^(opt|config|param)/.test(first.name)) ||
      (second?.name === 'work' && !/key|name|id|resource|opt/i.test(first.name))
    );
  });
  const hasOtherClient = project.modules.some(({ requires }) =>
    requires.some((path) => /^(redis$|@redis|@upstash|@vercel)/.test(path)),
  );
  return own && { ...own, takesIoredis: !hasOtherClient };
}

/** It runs as an exercise's program does: in one file, and without stubs. A name that it lacks is a mistake. */
export function isPlainProgram({ main, modules }: LockProject, file: WrapperRun, own: OwnWrapper): boolean {
  const importsLater = /^\s.*\b(import|require)\s*\(/m.test(main.code);
  const hasStubs = file.notes.stubs.some((name) => !main.freeNames.includes(name));
  return (
    own.isExported && modules.length === 1 && !main.isEdited && !errorIn(main.compiled) && !hasStubs && !importsLater
  );
}
