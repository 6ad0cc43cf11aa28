// Puts together the text of all that the learner's code finds around it inside QuickJS.
import { TIMED_OUT } from '#lib/lock/index.ts';
import { type GuestSettings, guestCalls } from '../guest/calls.ts';
import { clientsText } from '../guest/clients/index.ts';
import { guestLoader } from '../guest/load.ts';
import { nodeText } from '../guest/node/index.ts';

/** The name of the learner's file in stack traces. */
export const fileName = 'lock.js';

const settings: GuestSettings = { fileName, timedOut: TIMED_OUT };

/** A function from the learner's file, also as a function, to `GuestCalls`. */
export const guest = `(file) => {
  'use strict';
  return (${guestCalls})(${JSON.stringify(settings)}, (host) => {
    const node = (${nodeText})(host);
    const clients = (${clientsText})(host, node, String(file));
    const redis = host.perProcess(() => clients.connected('ioredis'));
    return {
      load: (${guestLoader})(host, file, { ...node.modules, ...clients.modulesFor('ioredis') }),
      contextOf: (id, ttl) => ({ redis: redis(), key: 'lock', id, ttl, now: Date.now, sleep: node.sleep }),
    };
  });
}`;
