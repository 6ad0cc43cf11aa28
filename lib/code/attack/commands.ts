// The commands that Redis carries out in a run, each with what it has done to the lock.
import type { Chronicle, NodeId, RedisReply, Trace, World } from '#lib/lock/index.ts';
import { type Effect, effectOf } from '../report/effects.ts';
import { commandName, requestAt } from '../report/places.ts';

export type ExecutedCommand = {
  readonly step: number;
  readonly who: NodeId;
  readonly line: number | null;
  readonly name: string;
  readonly calls: readonly (readonly string[])[];
  readonly reply: RedisReply | undefined;
  readonly effect: Effect['kind'] | undefined;
  /** Another client that held the lock before the command. */
  readonly victim: NodeId | undefined;
  /** The command has the lock's value among its arguments. */
  readonly hasValue: boolean;
  readonly changesValue: boolean;
};

export function holderAt({ leases }: Chronicle, { steps }: Trace, step: number): NodeId | undefined {
  const now = steps[step]?.at.$at ?? 0;
  return leases.findLast(
    ({ fromStep, untilStep, until }) => fromStep < step && (untilStep === null ? until > now : untilStep >= step),
  )?.who;
}

/** A value is a string, or the fields and values of a hash. */
type Keys = { readonly [key: string]: { readonly value: string | string[] } };

export const keysIn = ({ nodes }: World): Keys => (nodes.redis?.memory as { keys?: Keys } | null)?.keys ?? {};

const valuesIn = (world: World, key: string | null): readonly string[] =>
  [keysIn(world)[key ?? '']?.value ?? []].flat();

export function commandsOf(trace: Trace, events: Chronicle, lockKey: string | null): readonly ExecutedCommand[] {
  return trace.steps.flatMap(({ move, world }, step) => {
    const request = move.kind === 'take' && requestAt(trace, step);
    if (!request) return [];
    const { who, line, calls } = request;
    const before = trace.steps[step - 1]?.world ?? trace.start;
    const answer = world.pending.find(({ id, to }) => id >= before.nextId && to === who)?.input;
    const holder = holderAt(events, trace, step);
    const values = valuesIn(before, lockKey);
    const given = calls.flatMap(([name = '', ...rest]) =>
      rest.slice(name.startsWith('EVAL') ? 2 + Number(rest[1]) : 1),
    );
    return {
      step,
      who,
      line,
      name: commandName(request),
      calls,
      reply: answer?.kind === 'message' ? (answer.body as { readonly reply: RedisReply }).reply : undefined,
      effect: effectOf(trace, step)?.kind,
      victim: holder === who ? undefined : holder,
      // The value may be JSON, with the owner as one of its fields.
      hasValue: given.some((word) => values.some((value) => value === word || value.includes(`:"${word}"`))),
      changesValue: values.join() !== valuesIn(world, lockKey).join(),
    };
  });
}
