// Whose clock matters for a lock. A fault of any other clock cannot end a lease, and the verdict must say so.
import { RESOURCE } from '../model/resource.ts';
import { FOREVER } from '../model/time.ts';
import { listed } from '../model/words.ts';
import type { FaultRule, NodeId, Wording } from '../types/index.ts';
import type { BasisNote, BasisQuestion } from './question.ts';

/** The nodes whose clocks decide when a lease is over. */
export function timekeepersOf({ scenario, backend, options, lease }: BasisQuestion): readonly NodeId[] {
  if (lease === null) return [];
  const byClients = backend.timedByClients || backend.expiresByClientClock?.(options);
  return Object.keys(byClients ? scenario.clients : backend.servers(options));
}

/** Can this fault of a clock end a lease early? */
export function endsLease(question: BasisQuestion, { kind, targets }: FaultRule): boolean {
  const { backend, options } = question;
  if (kind === 'clockJump' && !backend.expiresByWallClock?.(options)) return false;
  return timekeepersOf(question).some((id) => targets.includes(id));
}

export function clockNotes(question: BasisQuestion, wording: Wording): readonly BasisNote[] {
  return question.scenario.faults.flatMap((rule) => {
    if (rule.kind === 'clockJump') return jumpNote(question, rule, wording) || [];
    return (rule.kind === 'clockRate' && rateNote(question, rule)) || [];
  });
}

function jumpNote(question: BasisQuestion, { targets }: FaultRule, { hold, name }: Wording): BasisNote | false {
  const { scenario, backend, options, lease } = question;
  const timekeepers = backend.expiresByWallClock?.(options) ? timekeepersOf(question) : [];
  const readers = [
    ...timekeepers,
    ...(backend.timestamps ? Object.keys(backend.servers(options)) : []),
    ...(boundsWrites(question) ? [...Object.keys(scenario.clients), RESOURCE] : []),
  ];
  const idle = targets.filter((id) => !readers.includes(id));
  if (lease === null) return idle.length > 0 && withoutLease(question, 'a jump of a clock has no effect');
  if (timekeepers.length === 0) {
    return {
      text: `This lock times its ${hold}s with monotonic clocks, so a jump cannot end one. A clock at the wrong speed can.`,
    };
  }
  if (idle.length === 0) return false;
  const whose = idle.every((id) => id in scenario.clients)
    ? 'A client’s clock'
    : `The clock of ${listed(idle.map(name), 'or')}`;
  const text = `${whose} cannot end this ${hold}. Only the clock of ${listed(timekeepers.map(name), 'or')} can.`;
  const expiryClock = options.expiryClock === 'client' ? 'database' : 'client';
  return backend.knobs.includes('expiryClock') ? { text, change: { options: { expiryClock } } } : { text };
}

function rateNote(question: BasisQuestion, { targets }: FaultRule): BasisNote | false {
  if (targets.includes(RESOURCE) && !boundsWrites(question)) {
    return { text: 'The store reads its clock only for a write with a time limit, so its speed has no effect here.' };
  }
  const isUntimed = question.lease === null && question.options.idleTimeout >= FOREVER;
  return isUntimed && withoutLease(question, 'the speed of a clock changes only timeouts and back-offs');
}

function withoutLease({ backend, options }: BasisQuestion, result: string): BasisNote {
  const text = `There is no lease here, so ${result}.`;
  const hasOtherKind = backend.knobs.includes('rowLock') && options.rowLock !== 'lease-row';
  return hasOtherKind ? { text, change: { options: { rowLock: 'lease-row' } } } : { text };
}

function boundsWrites({ scenario }: BasisQuestion): boolean {
  const lines = Object.values(scenario.clients).flatMap((program) => program.lines);
  return lines.some(({ run }) => run.op === 'write' && run.within !== undefined);
}
