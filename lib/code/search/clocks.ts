// Which clock a program needs. The date makes every moment of a run a state of its own, so a search is far smaller if
// each client only measures the time since its call began.
import type { CodeRequest } from '#lib/lock/index.ts';
import type { Runner } from './runner.ts';
import { type CodeTrial, requestsOf, trial } from './trial.ts';

/** True if single runs show that no client's date means anything to Redis or to another client. */
export function timesOnlyItself(runner: Runner, lockKey: string | null): boolean {
  const run = (plan: Partial<Parameters<typeof trial>[1]>): CodeTrial =>
    trial(runner, { lockKey, maxSteps: 50, ...plan });
  const sentBy = (client: string, one: CodeTrial): readonly CodeRequest[] =>
    requestsOf(one).filter(({ by }) => by === client);
  const wordsOf = (requests: readonly CodeRequest[]): string => JSON.stringify(requests.map(({ calls }) => calls));
  const meetings = [
    { second: 2, clientAhead: 'A' },
    { second: 2, clientAhead: 'B' },
    { second: 2, clientAhead: 'B', crashes: true },
  ];
  const usual = meetings.map((plan) => run({ ...plan, clientAhead: undefined }));
  const ahead = meetings.map(run);
  const isSame = (of: (one: CodeTrial) => string): boolean => usual.map(of).join() === ahead.map(of).join();
  if (isSame((one) => wordsOf(requestsOf(one)))) return true;
  // The date is in a value. It must decide nothing, and must not be all that tells two owners apart.
  const shapeOf = ({ events, actions }: CodeTrial): string =>
    JSON.stringify([events.beliefs, events.leases, actions.map((one) => ('line' in one ? [one.do, one.line] : []))]);
  const isCompared = usual.flatMap(requestsOf).some(({ calls }) => /GET|EVAL|IFEQ/.test(calls.join()));
  const together = run({ second: 0 });
  const [first, second] = ['A', 'B'].map((client) => wordsOf(sentBy(client, together).slice(0, 1)));
  return isSame(shapeOf) && (first !== second || !isCompared);
}
