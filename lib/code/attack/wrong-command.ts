// Finds out why a command harms another client's lock, or frees the client's own too early.
import { FOREVER } from '#lib/lock/index.ts';
import type { BugCause } from '../question.ts';
import type { ExecutedCommand } from './commands.ts';
import {
  callAt,
  commandsInCall,
  hasFailed,
  hasWritten,
  isGrant,
  isRead,
  isScript,
  type Misstep,
  namesLock,
  type RunEvidence,
  timeAt,
  workLine,
} from './evidence.ts';

export function wrongCommand(evidence: RunEvidence, command: ExecutedCommand): Misstep | null {
  const { program, events, grantLine, owner } = evidence;
  const { step, who, victim, effect, line, changesValue } = command;
  const cause = victim ? harmCause(evidence, command) : earlyCause(evidence, command);
  if (!cause) return null;
  const terms = events.leases.flatMap((lease) => lease.terms).filter((term) => term.step <= step);
  const isShortened = (terms.at(-1)?.lasts ?? 0) * evidence.msPerTick < Math.min(...program.leases);
  const onlyExtends = cause !== 'other' && effect === 'changes' && !changesValue && !isShortened;
  const place = cause === owner ? grantLine : cause === 'early-release' ? workLine(program) : line;
  return { cause, line: place ?? line, who, whose: victim, step, onlyExtends };
}

function earlyCause(evidence: RunEvidence, { who, step, effect }: ExecutedCommand): BugCause | null {
  const work = evidence.events.beliefs.findLast((one) => one.who === who && one.fromStep < step);
  if (effect !== 'releases' || !work || (work.untilStep ?? FOREVER) <= step) return null;
  const isTimed = callAt(evidence, who, step).some((turn) => turn.timer && turn.step > work.fromStep);
  return isTimed ? 'timed-release' : 'early-release';
}

function harmCause(evidence: RunEvidence, command: ExecutedCommand): BugCause | null {
  const { program, events, owner } = evidence;
  const { step, who, effect, calls, changesValue } = command;
  const setsAnyway = calls.some(
    ([name = '', key, ...rest]) =>
      /^P?SET(EX)?$/.test(name) && key === program.lockKey && !rest.some((word) => /^(NX|IFEQ)$/i.test(word)),
  );
  if (!effect && !changesValue && !(setsAnyway && command.reply === 'OK')) return null;
  const earlier = commandsInCall(evidence, who, step);
  const look = earlier.findLast((one) => isRead(one) && namesLock(program, one));
  const sendsRead = look?.victim !== undefined && calls.flat().includes(String(look.reply));
  // A value that the client has only read from the lock is not its own.
  const isCopied = sendsRead && !hasWritten(evidence, look, step);
  if (isScript(command) && command.hasValue && !isCopied) return owner;
  const takeover = takeoverCause(evidence, command);
  if (effect === 'takes over' && !setsAnyway) return takeover;
  if (effect === 'deletes') return isRelease(evidence, command) ? deletionCause(evidence, command, look) : takeover;

  const isExpiryOnly = !changesValue && !setsAnyway;
  const hasWorked = events.beliefs.some((one) => one.who === who && one.fromStep < step);
  if (hasWorked || earlier.some(isGrant)) return isExpiryOnly && !hasWorked ? 'stray-expiry' : 'blind-renewal';
  // To give an expiry to a lock that has none is a repair.
  const term = events.leases.flatMap(({ terms }) => terms).findLast((one) => one.step < step);
  if (isExpiryOnly && (term?.until ?? 0) >= FOREVER) return null;
  if (look?.victim && look.reply !== null) {
    // Two waiters that take over at one moment may write the same deadline, which is not the one that they read.
    if (changesValue || (setsAnyway && (!sendsRead || takeover === 'clocks'))) return takeover;
    if (hasWritten(evidence, look)) return owner;
  }
  const isAnsweredAsGrant = isScript(command) && evidence.usual.find(isGrant)?.reply === command.reply;
  if (isExpiryOnly && !isAnsweredAsGrant) return 'refused-expiry';
  if (setsAnyway) {
    const knowsHolder = earlier.some(
      (one) => one.victim && one.name.startsWith('SET') && namesLock(program, one) && !one.reply,
    );
    return knowsHolder ? takeover : 'look-then-set';
  }
  // The run does not show what a script does inside. Other writes, such as INCR, may be the way to ask for the lock.
  return isScript(command) ? 'other' : null;
}

/** Null if the deadline in the lock's value has passed, since any client may take over then. */
function takeoverCause(evidence: RunEvidence, { who, victim, step }: ExecutedCommand): BugCause | null {
  const { commands, events, deadline = FOREVER } = evidence;
  const written = commands.findLast((one) => one.step < step && (one.changesValue || isGrant(one)));
  if (timeAt(evidence, step) - timeAt(evidence, written?.step ?? 0) >= deadline) return null;
  // Only these jumps make a lease look older than it is.
  const looksOlder = events.clocks.some(
    (jump) => jump.step < step && ((jump.by ?? 0) > 0 ? jump.who === who || jump.who === 'redis' : jump.who === victim),
  );
  return looksOlder ? 'clocks' : 'takeover';
}

/** The client cleans up after itself, and is not a waiter that clears the way. */
function isRelease(evidence: RunEvidence, { who, step, line }: ExecutedCommand): boolean {
  return (
    evidence.usual.some((one) => one.effect === 'releases' && one.line === line) ||
    commandsInCall(evidence, who, step).some(isGrant) ||
    callAt(evidence, who, step).slice(-1).some(hasFailed)
  );
}

function deletionCause(evidence: RunEvidence, command: ExecutedCommand, look?: ExecutedCommand): BugCause {
  const work = evidence.events.beliefs.findLast(({ who, fromStep }) => who === command.who && fromStep < command.step);
  // A read before the end of the work is no part of the release.
  if (isScript(command) || !look || look.reply === null || look.step < (work?.untilStep ?? 0)) return 'blind-release';
  if (!look.victim) return 'checked-release';
  return hasWritten(evidence, look) ? evidence.owner : 'blind-release';
}
