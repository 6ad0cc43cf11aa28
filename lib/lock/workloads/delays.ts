// Gives single messages their own time on the way, such as the call to a payment provider.

import { textOf } from '../model/words.ts';
import type { Actor, Ms, NodeId, System } from '../types/index.ts';

/** Undefined keeps the message's usual time. */
export type DelayOf = (message: {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly name: string;
}) => Ms | undefined;

export function withDelays(system: System, delayOf: DelayOf): System {
  const delayed = (from: NodeId, actor: Actor): Actor => ({
    on(before, input, clock) {
      const { state, commands } = actor.on(before, input, clock);
      return {
        state,
        commands: commands.map((command) => {
          if (command.do !== 'send') return command;
          const takes = delayOf({ from, to: command.to, name: textOf(command.name) });
          return takes === undefined ? command : { ...command, after: [takes, takes] };
        }),
      };
    },
  });
  const actors = Object.entries(system.actors).map(([id, actor]) => [id, delayed(id, actor)]);
  return { ...system, actors: Object.fromEntries(actors) };
}
