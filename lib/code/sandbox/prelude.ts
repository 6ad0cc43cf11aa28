// Puts together the text of all that the learner's code finds around it inside QuickJS.
import { TIMED_OUT } from '#lib/lock/index.ts';
import { type SandboxSettings, sandboxCalls } from '../runtime/calls.ts';
import { clientsText } from '../runtime/clients/index.ts';
import { expectsBooleans } from '../runtime/clients/versions.ts';
import type { ClientKind } from '../runtime/host.ts';
import { sandboxLoader } from '../runtime/load.ts';
import { nodeText } from '../runtime/node/index.ts';

/** The name of the learner's file in stack traces. */
export const fileName = 'lock.js';

const settings: SandboxSettings = { fileName, timedOut: TIMED_OUT };

/** For a program in one file that exports `withLock`. */
const plainLoading = `(host, file) => ({ host, loaderOf: ({ modules }) => (${sandboxLoader})(host, file, modules) })`;

/**
 * A function from the learner's code, also as functions, to `SandboxCalls`. `loading` is a function from the host and
 * that code to the host for the stubs, the maker of a `SandboxLoader`, and what answers `Sandbox.exchange`.
 */
export const preludeOf = (
  text: string,
  kind: ClientKind = 'ioredis',
  loading = plainLoading,
): string => `((loading) => (file) => {
  'use strict';
  let exchange;
  const calls = (${sandboxCalls})(${JSON.stringify(settings)}, (given) => {
    const { host, loaderOf, ...rest } = loading(given, file);
    exchange = rest.exchange;
    const node = (${nodeText})(host);
    const clients = (${clientsText})(host, node, ${expectsBooleans(text)});
    const redis = host.perProcess(() => clients.connected('${kind}'));
    const modules = { ...node.modules, ...clients.modulesFor('${kind}') };
    return {
      load: loaderOf({ modules, client: redis, sleep: node.sleep }),
      contextOf: (id, ttl) => ({ redis: redis(), key: 'lock', id, ttl, now: Date.now, sleep: node.sleep }),
    };
  });
  const { stringify } = JSON;
  return { ...calls, exchange: (value) => stringify(exchange(value)) };
})(${loading})`;
