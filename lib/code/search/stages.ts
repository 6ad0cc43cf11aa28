// The sizes at which a program is searched, from the smallest on, and the effort that each may take.
import type { Guarantee } from '../question.ts';
import type { CodeProgram } from './program.ts';
import { networkOf, scaleFor } from './scale.ts';
import type { Size } from './setup.ts';

/** `effort` is for all searches of this size. `growth`: each takes at least so many times as long as the first size. */
export type SearchStage = { readonly size: Size; readonly effort: number; readonly growth: number };

/** The first stage decides whether there is an answer at all, so it may take long. */
export function usualStages(twoClients: number, threeClients: number): readonly SearchStage[] {
  return [
    { size: { clients: 2, network: [1, 1], isCoarse: true }, effort: 6_000_000, growth: 1 },
    { size: { clients: 2, network: [1, 1], isOneProcess: true }, effort: twoClients, growth: 0 },
    { size: { clients: 2, network: [1, 1], isExact: true }, effort: twoClients / 3, growth: 0 },
    { size: { clients: 3, network: [1, 1], isCoarse: true }, effort: threeClients, growth: 4 },
    { size: { clients: 2, network: [1, 2] }, effort: twoClients, growth: 2 },
    { size: { clients: 3, network: [1, 2] }, effort: threeClients / 5, growth: 50 },
  ];
}

/** In milliseconds, the search cannot store much longer faults. */
const maxExactLease = 50_000_000;

/** Without those that would show nothing new. */
export function stagesFor(
  { runner, timers, leases, lateChange }: CodeProgram,
  stages: readonly SearchStage[],
): readonly SearchStage[] {
  const lease = Math.max(runner.ttl, ...leases);
  const differs = (timers.length > 0 || runner.readsClock() || lateChange !== null) && lease <= maxExactLease;
  const sizeOf = ({ isCoarse, ...size }: Size): Size =>
    isCoarse && networkOf(scaleFor(lease), size.network)[1] === 0 ? { ...size, isCoarse } : size;
  return stages
    .map((stage) => ({ ...stage, size: sizeOf(stage.size) }))
    .filter(({ size }) => (differs || !size.isExact) && (size.clients > 1 || !size.isOneProcess))
    .filter(
      ({ size }, at, all) => all.findIndex((other) => JSON.stringify(other.size) === JSON.stringify(size)) === at,
    );
}

export function canJudge({ queuesInProcess, watchesAlone }: CodeProgram, size: Size, guarantee: Guarantee): boolean {
  // The first search knows better how long clients wait.
  if (size.isExact) return guarantee !== 'nobody-stuck';
  if (size.isOneProcess && watchesAlone) return false;
  // One timer of a process may renew the locks of all its requests.
  const needsOwner = guarantee === 'only-owner-releases' || guarantee === 'rising-tokens';
  return !size.isOneProcess || !(guarantee === 'only-owner-renews' || (queuesInProcess && needsOwner));
}
