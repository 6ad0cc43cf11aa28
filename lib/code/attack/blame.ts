// Finds the mistake behind a run that breaks a guarantee, and the line to mend. The first wrong move is to blame, since
// the later ones mostly follow from it. A run that proves no cause gets none.
import { chronicle, FOREVER, type NodeId, type Trace } from '#lib/lock/index.ts';
import type { Blame, Guarantee } from '../question.ts';
import type { CodeProgram } from '../search/program.ts';
import type { Searched } from '../search/search.ts';
import { evidenceOf, type Misstep, type RunEvidence } from './evidence.ts';
import { lostLease } from './lost-lease.ts';
import { endlessCall, stuckLock } from './stuck-lock.ts';
import { dropsOptions } from './written.ts';
import { wrongCommand } from './wrong-command.ts';
import { wrongStart } from './wrong-start.ts';
import { wrongToken } from './wrong-token.ts';

export function blameOf(program: CodeProgram, { system, setup }: Searched, trace: Trace, guarantee: Guarantee): Blame {
  const { msPerTick, isOneProcess, deadline } = setup;
  return blameIn(
    evidenceOf(program, { trace, events: chronicle(trace, system), msPerTick, isOneProcess, deadline }),
    guarantee,
  );
}

export function blameIn(evidence: RunEvidence, guarantee: Guarantee): Blame {
  const { program, commands, events, usual } = evidence;
  const missteps = [
    ...commands.flatMap((command) => wrongCommand(evidence, command) ?? []),
    ...events.beliefs.flatMap((belief) => wrongStart(evidence, belief) ?? []),
  ].sort((a, b) => a.step - b.step);
  const dropping = usual.find((command) => command.effect === 'takes' && dropsOptions(program.text, command));
  // A release that checks nothing is wrong by itself, whatever has led to it in this run.
  const blind = (program.hasLease || dropping) && missteps.find(({ cause }) => cause === 'blind-release');
  const found = (guarantee === 'only-owner-releases' && blind) || causeOf(evidence, guarantee, missteps);
  const { cause, line, who, whose }: Blame = found ?? { cause: 'other', line: null };
  const isDropped = dropping && line === dropping.line && (cause === 'look-then-set' || cause === 'no-expiry');
  return { cause: isDropped ? 'dropped-options' : cause, line, who, whose };
}

function causeOf(evidence: RunEvidence, guarantee: Guarantee, missteps: readonly Misstep[]): Blame | null {
  const { program, events, commands } = evidence;
  // A holder that is held up or dead may rightly lose its lock to a waiter, so any other wrong move comes first.
  const isStruck = (who?: NodeId): boolean => [...events.crashes, ...events.pauses].some((one) => one.who === who);
  const firstOf = (some: readonly Misstep[]): Misstep | null =>
    some.find(({ cause, whose }) => cause !== 'takeover' || !isStruck(whose)) ?? null;
  if (guarantee === 'nobody-stuck')
    return (
      endlessCall(evidence) ?? stuckLock(evidence, firstOf(missteps.filter(({ cause }) => cause !== 'stray-expiry')))
    );
  const harmful = missteps.filter(({ onlyExtends }) => !onlyExtends || guarantee === 'only-owner-renews');
  if (guarantee === 'only-owner-releases' || guarantee === 'only-owner-renews')
    return firstOf(harmful) ?? harmful[0] ?? { cause: 'other', line: commands.at(-1)?.line ?? null };
  // A move after the last client has begun its work has not let that client in.
  const before = harmful.filter(({ step }) => step <= (events.beliefs.at(-1)?.fromStep ?? FOREVER));
  const isAboutTokens = program.hasTokens && guarantee !== 'one-believer';
  return firstOf(before) ?? (isAboutTokens ? wrongToken(evidence) : null) ?? before[0] ?? lostLease(evidence);
}
