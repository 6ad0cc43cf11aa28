// Finds the faults that had no room to strike, so that "holds" does not look like a test of them. A fault that works
// through time has room if, in some run with it, a holder loses its lock while it still works. Any other has room if it
// can happen at all. Each fault takes a small search of all runs on the slowest network. If the network varies, a
// second one tries as many other runs as a limit allows.
import { toTheEnd } from '../experiment/check.ts';
import { compile } from '../experiment/system.ts';
import { PLAIN } from '../model/words.ts';
import { explore } from '../search/explore.ts';
import type {
  FaultKind,
  FaultRule,
  Ms,
  NodeId,
  Property,
  PropertyId,
  Scenario,
  TimeWindow,
  Verdict,
  Wording,
} from '../types/index.ts';
import { endsLease } from './clocks.ts';
import { type BasisNote, type BasisQuestion, longWork, questionOf } from './question.ts';

const MAX_STATES = 50_000;
const MORE_WORK = 'Give the holder more work.';

/** For each fault that works through time: what no run had. */
const MISSED: { readonly [kind in FaultKind]?: string } = {
  pause: 'paused',
  partition: 'cut off',
  delay: 'waiting for a late message',
  clockJump: 'still working',
  clockRate: 'still working',
};

export function untriggeredFaults(scenario: Scenario, property: PropertyId, wording = PLAIN): readonly BasisNote[] {
  const question = questionOf(scenario, property);
  return scenario.faults.flatMap((rule) => {
    const isTimed = isAboutTime(question, rule);
    const goal = room(rule, isTimed);
    const search = (network: TimeWindow): Verdict['kind'] => {
      const system = { ...compile({ ...scenario, network }), observers: [goal] };
      return toTheEnd(explore(system, goal.id, { states: MAX_STATES, depth: MAX_STATES, timing: 'corners' })).kind;
    };
    // The slowest network keeps a holder at work the longest, and has far fewer runs than a varying one.
    const [fastest, slowest] = scenario.network;
    if (search([slowest, slowest]) !== 'violated' || (fastest < slowest && search(scenario.network) === 'holds')) {
      // A holder with a fast clock gives up early. That looks like room, but the service keeps its lease.
      return isTimed && isClientRate(question, rule) ? [clockNote(question, rule, '', wording)] : [];
    }
    return [
      isTimed
        ? timedNote(question, rule, wording)
        : { text: `The ${rule.kind} had no room to strike: it could happen in no run.` },
    ];
  });
}

function isAboutTime(question: BasisQuestion, rule: FaultRule): boolean {
  if (question.lease === null || !question.excludes || MISSED[rule.kind] === undefined) return false;
  // A jump of a clock that does not time the lease cannot end it, however long the work is. clocks.ts says so.
  return rule.kind !== 'clockJump' || endsLease(question, rule);
}

function isClientRate(question: BasisQuestion, rule: FaultRule): boolean {
  const atClients = rule.targets.some((id) => id in question.scenario.clients);
  return rule.kind === 'clockRate' && atClients && !endsLease(question, rule);
}

/** A suggestion must not break the guarantee by itself, as work that outlasts a lease without heartbeats would. */
function timedNote(question: BasisQuestion, rule: FaultRule, wording: Wording): BasisNote {
  const { time, hold } = wording;
  const { lease, work, renews, backend } = question;
  const { kind, lasts, by } = rule;
  const ttl = lease ?? 0;
  const length = (lasts ?? by)?.[0];
  const limit = hold === 'lease' ? hold : 'timeout';
  const missed = `The ${kind} had no room to strike: no run had the holder ${MISSED[kind]} while its ${limit} ran out.`;
  const leases = (backend.ttlsUntilExpiry ?? 1) + 1;
  if (length !== undefined && length < leases * ttl) {
    return {
      text: `${missed} Make it ${time(leases * ttl)}, ${leases === 2 ? 'twice' : `${leases} times`} the ${limit}.`,
    };
  }
  if (work >= longWork(ttl, backend))
    return { text: renews ? `${missed} Its heartbeats always came in time.` : missed };
  if (isClock(kind)) return clockNote(question, rule, missed, wording);
  return {
    text: `${missed} ${MORE_WORK}`,
    change: { hold: longWork(ttl, backend), ...(!renews && { renew: 'third' }) },
  };
}

function clockNote(question: BasisQuestion, rule: FaultRule, missed: string, wording: Wording): BasisNote {
  const { lease, work, renews, idles, backend, scenario } = question;
  // Heartbeats would make up for a wrong clock.
  const silent = renews ? ({ renew: 'none' } as const) : {};
  if (endsLease(question, rule)) {
    const hold = nearlyAll(question);
    // The next client must ask soon after the early end of the lease.
    const change = { hold, ...silent, options: { retry: [1, 1] } } as const;
    return work < hold ? { text: `${missed} ${MORE_WORK}`, change } : { text: missed };
  }
  if (!rule.targets.some((id) => id in scenario.clients)) return { text: missed };
  const text = `A client’s clock cannot end this ${wording.hold}.`;
  if (idles) return { text };
  return {
    text: `${text} It matters only to a holder that relies on it to stop in time.`,
    change: { hold: longWork(lease ?? 0, backend), ...silent, margin: 2 },
  };
}

/** The longest work that ends within the lease, with the round trips for the lock, the read and the write. */
function nearlyAll({ lease, backend, scenario: { network } }: BasisQuestion): Ms {
  return (lease ?? 0) * (backend.ttlsUntilExpiry ?? 1) - 6 * network[1];
}

function isClock(kind: FaultKind): boolean {
  return kind === 'clockJump' || kind === 'clockRate';
}

/** `working`: the holders that have not written yet. `began`: all that have had the lock. */
type Holders = { readonly working: readonly NodeId[]; readonly began: readonly NodeId[]; readonly lost: boolean };

const NOBODY: Holders = { working: [], began: [], lost: false };
const LOST: Holders = { ...NOBODY, lost: true };

function room({ kind, atMost }: FaultRule, isTimed: boolean): Property<Holders> {
  const without = (ids: readonly NodeId[], id: NodeId) => ids.filter((other) => other !== id);
  return {
    id: 'room',
    title: 'The fault has room to strike.',
    kind: 'sometimes',
    start: isTimed ? NOBODY : LOST,
    observe(state, event) {
      const { working, began, lost } = state;
      if (lost) return state;
      switch (event.kind) {
        case 'answered':
          // A server may notice the early end of a lease only at the release.
          if (isClock(kind) && event.op === 'release' && !event.result.ok) return LOST;
          if (event.op !== 'acquire' || !event.result.ok) return state;
          return { working: [...working, event.who], began: [...without(began, event.who), event.who], lost };
        case 'freed':
          return event.by === null && working.includes(event.whose) ? LOST : state;
        case 'finished':
          return event.outcome === 'lost' && began.includes(event.who) ? LOST : state;
        case 'accessed':
          return event.what === 'write' ? { ...state, working: without(working, event.who) } : state;
        case 'left':
        case 'crashed':
          return { ...state, working: without(working, event.who) };
        default:
          return state;
      }
    },
    holds: ({ lost }, { faultsLeft }) => lost && (faultsLeft[kind] ?? 0) < atMost,
    violation: () => 'The fault has no room to strike.',
  };
}
