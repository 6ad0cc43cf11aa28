// A published message reaches no client in the search. A waiter that also polls can do without it. One that relies on
// it would seem stuck, and what it does on waking would never be tried, so it gets no verdict.
import { type CodeHistory, codeError } from './history.ts';

/** `patience` is in the code's milliseconds. A longer timer is too late to count as polling. */
export function refuseWaitForMessage(history: CodeHistory, patience: number): void {
  const { requests, works, timers, calls } = history;
  if (requests.length + works.length > 0 || timers.some(({ ms }) => ms <= patience)) return;
  if (Object.values(calls).every(({ hasReturned, hasWorked }) => hasReturned || hasWorked)) return;
  for (let one: CodeHistory | null = history; one; one = one.before) {
    for (const action of one.actions) {
      if (action.do !== 'redis' || !/^P?SUBSCRIBE$/.test(action.calls[0]?.[0] ?? '')) continue;
      throw codeError(
        'The code waits for a published message, and the check delivers none. Let it poll too.',
        action.line,
      );
    }
  }
}
