// What two requests in one process have in common, as a few single runs show it.
import { type CodeHistory, type Ms, USUAL } from '#lib/lock/index.ts';
import type { Runner } from './runner.ts';
import { scaleFor } from './scale.ts';
import { type CodeTrial, trial } from './trial.ts';

export type Sharing = {
  /** They may share a variable, or send other commands than two processes. Then they are searched with faults too. */
  readonly sharesState: boolean;
  /** They wait for each other without Redis, so it is not known whose command is whose. */
  readonly queuesInProcess: boolean;
};

/** So late that only each client's first call is compared. */
const retry = 1000;

export function sharingOf(runner: Runner, lockKey: string | null, lease: Ms): Sharing {
  const { msPerTick } = scaleFor(lease);
  const ticks = Math.ceil(lease / msPerTick);
  const usual = { lockKey, lease, msPerTick, hold: USUAL.hold, retry, maxSteps: 100 };
  const commandsOf = ({ events }: CodeTrial): string =>
    events.messages
      .flatMap(({ to, name, sentAt }) => (to === 'redis' && sentAt < retry ? `${sentAt} ${name}` : []))
      .sort()
      .join();
  // B comes with A, during its work, after its work, and after its lease.
  const differing = [
    { second: 0 },
    { second: 2 },
    { second: 3 * USUAL.hold },
    { second: ticks + 2, hold: ticks + 4 },
  ].filter(
    (plan) =>
      commandsOf(trial(runner, { ...usual, ...plan })) !==
      commandsOf(trial(runner, { ...usual, ...plan, isOneProcess: true })),
  );
  const queuesInProcess = runner.histories('A').all.some((one) => isQueued(one) || worksForAnother(one));
  return { sharesState: differing.length > 0 || runner.histories('A').keepsState, queuesInProcess };
}

function isQueued({ calls, requests, timers, works }: CodeHistory): boolean {
  const open = [...requests, ...timers, ...works];
  return Object.entries(calls).some(
    ([client, { hasReturned }]) => !hasReturned && !open.some(({ by }) => by === client),
  );
}

function worksForAnother({ actions, before, turns }: CodeHistory): boolean {
  const answer = turns.at(-1)?.answer;
  const open = before ? [...before.requests, ...before.timers, ...before.works] : [];
  const by = answer && ('call' in answer ? answer.call : open.find(({ number }) => number === answer.number)?.by);
  return actions.some((one) => one.do === 'work' && one.by !== by);
}
