// Finds the mistake behind a run that breaks a guarantee, and the line to mend. The first wrong move is to blame, since
// the later ones mostly follow from it.
import { type Belief, chronicle, codeMemory, FOREVER, type NodeId, type Trace } from '#lib/lock/index.ts';
import type { Blame, BugCause, Guarantee } from '../question.ts';
import { type CodeStop, linesOf, requestIn, stopsOf } from '../report/places.ts';
import type { CodeProgram } from '../search/program.ts';
import type { Searched } from '../search/search.ts';
import { commandsOf, type ExecutedCommand } from './commands.ts';
import {
  hasFailed,
  hasHeld,
  hasWritten,
  isRead,
  isScript,
  type Misstep,
  type RunEvidence,
  releaseCause,
  workLine,
} from './evidence.ts';
import { dropsOptions } from './written.ts';
import { wrongStart } from './wrong-start.ts';

export function blameOf(program: CodeProgram, { system, setup }: Searched, trace: Trace, guarantee: Guarantee): Blame {
  const { alone, lockKey } = program;
  const events = chronicle(trace, system);
  const usual = commandsOf(alone.trace, alone.events, lockKey);
  const commands = commandsOf(trace, events, lockKey);
  const grantLine = usual.find(({ effect }) => effect === 'takes')?.line ?? null;
  const owner = setup.isOneProcess ? 'shared-owner' : 'same-owner';
  const evidence: RunEvidence = { program, trace, events, commands, usual, grantLine, owner };
  const missteps = [
    ...commands.flatMap((command) => wrongCommand(evidence, command) ?? []),
    ...events.beliefs.flatMap((belief) => wrongStart(evidence, belief) ?? []),
  ].sort((a, b) => a.step - b.step);
  const dropping = usual.find((command) => command.effect === 'takes' && dropsOptions(program.text, command));
  // A release that checks nothing is wrong by itself, whatever has led to it in this run.
  const blind = (program.hasLease || dropping) && missteps.find(({ cause }) => cause === 'blind-release');
  // A holder that is held up or dead may rightly lose its lock to a waiter.
  const isStruck = (who?: NodeId): boolean => [...events.crashes, ...events.pauses].some((one) => one.who === who);
  const first = missteps.find(({ cause, whose }) => cause !== 'takeover' || !isStruck(whose));
  const found =
    (guarantee === 'only-owner-releases' && blind) ||
    (guarantee === 'nobody-stuck' ? (endlessCall(evidence) ?? stuckLock(evidence, first) ?? first) : first) ||
    (program.hasTokens && guarantee !== 'one-believer' && wrongToken(evidence)) ||
    missteps[0] ||
    lostLease(evidence);
  const { cause, line, who, whose }: Blame = found ?? {
    cause: 'other',
    line: linesOf(trace).findLast(Boolean) ?? null,
  };
  const isDropped = dropping && line === dropping.line && (cause === 'look-then-set' || cause === 'no-expiry');
  return { cause: isDropped ? 'dropped-options' : cause, line, who, whose };
}

/** After a failed command, a call has not ended, and waits for nothing that could end it. */
function endlessCall({ program, trace, events }: RunEvidence): Blame | null {
  const step = trace.steps.findIndex(({ move }) => move.kind === 'fault' && move.fault.kind === 'loss');
  if (step < 0 || events.leases.some(({ ended, until }) => ended === null && until >= FOREVER)) return null;
  const lost = lostStop(trace, step);
  const memory = lost && codeMemory((trace.steps.at(-1) ?? { world: trace.start }).world, lost.who);
  if (!lost || !memory || stopsOf(trace).some((stop) => stop.who === lost.who && stop.step > step)) return null;
  const { hasReturned, requests, timers, works } = program.runner.histories(lost.who).at(memory.history);
  const isIdle = memory.history !== 0 && !hasReturned && requests.length + timers.length + works.length === 0;
  return isIdle ? { cause: 'endless-call', line: lost.line, who: lost.who } : null;
}

/** The command whose request or reply is lost at this step. */
function lostStop(trace: Trace, step: number): CodeStop | undefined {
  const { move } = trace.steps[step] ?? {};
  const { pending } = trace.steps[step - 1]?.world ?? trace.start;
  const message = pending.find(({ id }) => move?.kind === 'fault' && 'id' in move.fault && move.fault.id === id);
  const who = message && (requestIn(message)?.who ?? message.to);
  return stopsOf(trace).findLast((stop) => stop.who === who && stop.step < step && stop.name !== 'the work');
}

function wrongCommand(evidence: RunEvidence, command: ExecutedCommand): Misstep | null {
  const { program, events, grantLine, owner } = evidence;
  const { step, who, victim, effect, line, calls } = command;
  const blame = (cause: BugCause, at = line): Misstep => ({ cause, line: at, who, whose: victim, step });
  const isWorking = events.beliefs.some(
    (one) => one.who === who && one.fromStep < step && (one.untilStep ?? FOREVER) > step,
  );
  if (effect === 'releases' && isWorking) return blame('early-release', workLine(program) ?? line);
  if (!victim) return null;
  const setsAnyway = calls.some(
    ([name = '', key, ...rest]) =>
      /^P?SET(EX)?$/.test(name) && key === program.lockKey && !rest.some((word) => /^(NX|IFEQ)$/i.test(word)),
  );
  if (!effect && !command.changesValue && !(setsAnyway && command.reply === 'OK')) return null;
  const look = evidence.commands.findLast((one) => one.who === who && one.step < step && isRead(one));
  const sendsRead = look?.victim !== undefined && calls.flat().includes(String(look.reply));
  // A value that the client has only read from the lock is not its own.
  const isCopied = sendsRead && owner === 'same-owner' && !hasWritten(evidence, look, step);
  if (isScript(command) && command.hasValue && !isCopied) return blame(owner, grantLine);
  const takeover = events.clocks.some((one) => one.who !== 'redis') ? 'clocks' : 'takeover';
  if (effect === 'takes over' && !setsAnyway) return blame(takeover);
  const isFormerHolder = hasHeld(events, who, step);
  if (effect !== 'deletes') {
    const isExpiryOnly = !command.changesValue && !setsAnyway;
    const hasWorked = events.beliefs.some((one) => one.who === who && one.fromStep < step);
    if (isFormerHolder) return blame(isExpiryOnly && !hasWorked ? 'stray-expiry' : 'blind-renewal');
    // To give an expiry to a lock that has none is a repair.
    const term = events.leases.flatMap(({ terms }) => terms).findLast((one) => one.step < step);
    if (isExpiryOnly && (term?.until ?? 0) >= FOREVER) return null;
    if (look?.victim && look.reply !== null) {
      // Two waiters that take over at one moment may write the same deadline, which is not the one that they read.
      const isTakeover = command.changesValue || (setsAnyway && (!sendsRead || takeover === 'clocks'));
      return isTakeover ? blame(takeover) : blame(owner, grantLine);
    }
    return blame(setsAnyway || command.changesValue ? 'look-then-set' : 'refused-expiry');
  }
  if (!evidence.usual.some((one) => one.effect === 'releases' && one.line === line)) {
    if (!isFormerHolder) return blame(takeover);
  }
  if (isScript(command) || !look) return blame('blind-release');
  if (!look.victim) return blame(look.reply === null ? 'blind-release' : 'checked-release');
  return hasWritten(evidence, look) ? blame(owner, grantLine) : blame('blind-release');
}

/** The timer that the code sets once it has the lock. */
function renewalLine({ alone: { actions } }: CodeProgram): number | null {
  const first = actions.findIndex((action) => action.do === 'redis');
  return actions.slice(first).find((action) => action.do === 'timer')?.line ?? null;
}

function stuckLock({ program, events, commands, usual, grantLine }: RunEvidence, first?: Misstep): Blame | null {
  const { wrongUnit, failedRelease, alone } = program;
  if (failedRelease && events.crashes.length === 0) return { cause: releaseCause(program), line: failedRelease.line };
  const held = events.leases.findLast(({ ended }) => ended === null);
  const [granted, ...later] = held?.terms ?? [];
  const isEndless = held !== undefined && held.until >= FOREVER;
  const expiresLater = (alone.events.leases[0]?.terms.length ?? 0) > 1;
  const who = held?.who;
  if (isEndless && expiresLater && later.length === 0) return { cause: 'late-expiry', line: grantLine, who };
  if (wrongUnit) return { cause: 'wrong-unit', line: wrongUnit.line };
  if (!held || !granted || first) return null;
  const line = commands.find(({ step }) => step === later.at(-1)?.step)?.line ?? grantLine;
  if (isEndless) return { cause: granted.until < FOREVER ? 'removed-expiry' : 'no-expiry', line, who };
  if (events.clocks.length > 0) return null;
  if (events.crashes.some((crash) => crash.who === who)) return { cause: 'other', line };
  const left = events.beliefs.find((belief) => belief.who === who)?.untilStep ?? FOREVER;
  if (later.some(({ step }) => step > left))
    return { cause: 'endless-renewal', line: renewalLine(program) ?? line, who };
  return usual.some(({ effect }) => effect === 'releases') ? null : { cause: releaseCause(program), line: null };
}

function wrongToken({ program, events, usual }: RunEvidence): Blame | null {
  const fences = events.leases.flatMap(({ who }) => events.beliefs.find((one) => one.who === who)?.fence ?? []);
  if (fences.every((fence, at) => at === 0 || fence > (fences[at - 1] ?? 0))) return null;
  const [{ fence, fromStep }] = program.alone.events.beliefs as [Belief];
  const source = usual.findLast(
    ({ step, reply, name }) => step < fromStep && name !== 'SETNX' && [reply].flat().map(Number).includes(fence),
  );
  if (!source) return { cause: 'clock-token', line: workLine(program) };
  return { cause: source.effect === 'takes' ? 'forgotten-token' : 'late-token', line: source.line };
}

/** No client has made a wrong move, but a lease has ended while its holder worked. */
function lostLease({ program, events, commands, grantLine }: RunEvidence): Blame | null {
  const who = events.leases.find(({ ended }) => ended === 'expired')?.who;
  if (events.clocks.length > 0) return { cause: 'clocks', line: grantLine, whose: who ?? events.leases[0]?.who };
  if (!who) return null;
  if (program.wrongUnit) return { cause: 'wrong-unit', line: program.wrongUnit.line };
  if (!program.renews) return { cause: 'short-expiry', line: grantLine, who };
  return { cause: 'late-renewal', line: commands.find(hasFailed)?.line ?? renewalLine(program), who };
}
