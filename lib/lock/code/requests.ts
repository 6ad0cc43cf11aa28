// How a command of the code travels. One process may serve several clients, which share its variables and its
// connection. Then each message says `by` whom it is meant, and the servers act as if that client had sent it.
import { withShortIds } from '../servers/redis/short-ids.ts';
import type { Actor, Command, Json, NodeId } from '../types/index.ts';
import type { CodeRequest } from './history.ts';

export const REDIS: NodeId = 'redis';

/** A server copies these from a request into its reply. `number` tells a late reply from the one that is due. */
export type Envelope = { readonly by?: NodeId; readonly number?: number };

export function withEnvelope(command: Command, envelope: Envelope): Command {
  return command.do === 'send' ? { ...command, body: { ...(command.body as Envelope), ...envelope } } : command;
}

export function openingEnvelopes(server: Actor): Actor {
  return {
    on(state, input, clock) {
      if (input.kind !== 'message') return server.on(state, input, clock);
      const { by, number } = input.body as Envelope;
      if (by === undefined && number === undefined) return server.on(state, input, clock);
      const body = { ...(input.body as Envelope), connection: input.from };
      const { state: next, commands } = server.on(state, { ...input, from: by ?? input.from, body }, clock);
      const envelope = { ...(by !== undefined && { by }), ...(number !== undefined && { number }) };
      const reply = (one: Command): Command => (one.do === 'send' ? { ...one, to: input.from } : one);
      return { state: next, commands: commands.map((one) => withEnvelope(reply(one), envelope)) };
    },
  };
}

export function messageOf(request: CodeRequest): Command {
  const { calls, isTransaction, line } = request;
  return { do: 'send', to: REDIS, name: nameOf(request), body: { calls, isTransaction, line } satisfies Json };
}

const MAX_NAME = 80;

/** A script is left out, since it would fill the line. */
export function nameOf({ calls, isTransaction }: CodeRequest): string {
  const names = calls.map(([name = '', ...rest]) => {
    if (name === 'SCRIPT') return `${name} ${rest[0]} …`;
    return withShortIds([name, ...(name.startsWith('EVAL') ? ['…', ...rest.slice(2)] : rest)].join(' '));
  });
  const name = (isTransaction ? ['MULTI', ...names, 'EXEC'] : names).join(', ').replace(/\p{Cc}/gu, ' ');
  return name.length > MAX_NAME ? `${name.slice(0, MAX_NAME)}…` : name;
}
