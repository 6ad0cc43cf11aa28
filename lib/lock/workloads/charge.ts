// A charge with retries, under any lock: one backend takes the lock, and that of idempotency keys makes the call.
import { idempotencyKey } from '../backends/idempotency-key.ts';
import { backends } from '../backends/registry.ts';
import { optionsOf } from '../model/options.ts';
import { assemble } from '../run/assemble.ts';
import { POSTGRES } from '../servers/postgres-statements.ts';
import type { Backend, BackendOptions, Json, LockClient, LockReaction, Scenario, System } from '../types/index.ts';

type Both = { readonly lock: Json; readonly call: Json };

/** Keeps the timers of the two clients apart. */
const CALL = 'call: ';

function bothClients(clients: { readonly [part in keyof Both]: LockClient }): LockClient {
  function react(state: Json, part: keyof Both, step: (client: LockClient, own: Json) => LockReaction): LockReaction {
    const both = (state as Both | null) ?? { lock: null, call: null };
    const reaction = step(clients[part], both[part]);
    const commands = reaction.commands.map((one) =>
      part === 'call' && 'key' in one ? { ...one, key: CALL + one.key } : one,
    );
    return { ...reaction, commands, state: { ...both, [part]: reaction.state } };
  }
  return {
    call: (state, op, clock, unique) =>
      react(state, 'known' in op ? 'call' : 'lock', (client, own) => client.call(own, op, clock, unique)),
    on(state, input, clock) {
      const isOfCall = input.kind === 'timer' ? input.key.startsWith(CALL) : 'from' in input && input.from === POSTGRES;
      const plain = input.kind === 'timer' ? { ...input, key: input.key.replace(CALL, '') } : input;
      return react(state, isOfCall ? 'call' : 'lock', (client, own) => client.on(own, plain, clock));
    },
  };
}

/** The scenario names the lock. `options` are those of the call. */
export function chargeSystem(scenario: Scenario, options: Partial<BackendOptions>): System {
  const lock = backends[scenario.backend] as Backend;
  const ofCall = optionsOf({ network: scenario.network, options }, idempotencyKey);
  return assemble(scenario, {
    ...lock,
    holdsData: () => true,
    servers: (ofLock) => ({ ...lock.servers(ofLock), ...idempotencyKey.servers(ofCall) }),
    client: (ofLock) => bothClients({ lock: lock.client(ofLock), call: idempotencyKey.client(ofCall) }),
  });
}
