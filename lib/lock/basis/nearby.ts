// After "holds", searches a few harder forms of the same experiment: longer work, longer faults, and a holder that ignores bad news.
// So the answer can name settings that do break the guarantee. These searches are small, and finding nothing proves nothing.
import { check } from '../check.ts';
import { scaleOf } from '../choices.ts';
import { experiment } from '../experiment.ts';
import type { Choices, FaultChoice, PropertyId } from '../types.ts';
import { longWork, type Question, questionOf } from './question.ts';

const MOST_STATES = 20_000;

/** The first harder experiment in which the faults break the property; null if there is none. */
export function nearbyBreak(choices: Choices, property: PropertyId): Choices | null {
  const asked = experiment(choices, property);
  if (asked.kind === 'refused') return null;
  const [fastest] = choices.network;
  for (const change of harder(choices, questionOf(asked.scenario, property))) {
    const tried: Choices = { ...choices, ...change, network: [fastest, fastest] };
    const made = experiment({ ...tried, timing: 'corners', maxStates: MOST_STATES }, property);
    const verdict = made.kind === 'scenario' ? check(made.scenario, property) : null;
    if (verdict?.kind === 'violated' && (verdict.faults > 0 || choices.twoLocks)) return tried;
  }
  return null;
}

function harder(
  choices: Choices,
  { property, lease, renews, excludes, backend }: Question,
): readonly Partial<Choices>[] {
  if (choices.faults.length === 0 && !choices.twoLocks) return [];
  const renewing: Partial<Choices> = lease === null || renews ? {} : { renew: 'third' };
  if (property === 'nobody-stuck') return renewing.renew ? [renewing] : [];
  if (!excludes || backend.locks === false) return [];
  const scale = scaleOf(choices);
  const atFullLength = (fault: FaultChoice): FaultChoice => {
    const { lasts, ...usual } = fault;
    return lasts !== undefined && lasts > 0 && lasts < 2 * scale ? usual : fault;
  };
  const faults = choices.faults.map(atFullLength);
  const longer: Partial<Choices> = { ...renewing, faults, hold: Math.max(choices.hold, longWork(scale)) };
  return [
    ...(faults.some((fault, index) => fault !== choices.faults[index]) ? [{ faults }] : []),
    longer,
    ...(lease === null ? [] : [{ ...longer, onLost: 'ignore', recheck: false } as const]),
  ];
}
