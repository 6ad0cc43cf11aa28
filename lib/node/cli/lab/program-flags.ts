// What the flags ask about a program. A flag that the code decides by itself, such as --renew, is refused.

import { type Guarantee, guarantees, troubles, troubleWords } from '#lib/code/question.ts';
import type { SearchPlan } from '#lib/code/search/examine.ts';
import { appliesTo } from '#lib/code/search/goals.ts';
import type { CodeProgram } from '#lib/code/search/program.ts';
import { type CodeQuestion, clientNames } from '#lib/code/search/setup.ts';
import { type SearchStage, usualStages } from '#lib/code/search/stages.ts';
import type { LockVerdict } from '#lib/code/verdict/verdict.ts';
import { type FaultChoice, type FaultKind, FOREVER, idleDetail, listed, settingTexts } from '#lib/lock/index.ts';
import { UsageError } from '../usage-error.ts';
import type { Flags } from './flags.ts';
import { noSuch } from './suggest.ts';

const searchFlags = (['faults', 'clients', 'hold', 'fence', 'network', 'within', 'timing', 'maxStates'] as const).map(
  (name) => settingTexts[name].flag,
);
const questionFlags = ['property', ...searchFlags];
const ownFlags: readonly string[] = ['strict', 'entry', 'property', 'ttl', ...searchFlags, 'json'];
const programFaults: readonly FaultKind[] = ['pause', 'crash', 'delay', 'clockJump', 'loss'];

const aboutFlag: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.values(settingTexts).map(({ flag, help }) => [flag, help])),
  property: `The guarantees to check: ${guarantees.join(', ')}.`,
  fault: `What may go wrong, as KIND:COUNT, such as pause:1. The kinds are ${listed(programFaults, 'and')}.`,
  ttl: 'The lease that the code is given, if it takes one, in milliseconds.',
  entry: 'The function or method to call, if not the one that is found first. The answer names the others.',
  strict:
    'Exit with 1 on a bug, and with 3 if there is no verdict or, without --entry, the lock is only partly checked.',
  json: 'Print JSON.',
};

export const programUsage = (command: string): string =>
  `usage: ${command} FILE [--strict] [--entry NAME] [--property P] [--fault KIND:1] [--json]`;

export const programHelp = (command: string): string => `${programUsage(command)}

Attacks a Redis lock in a JavaScript or TypeScript module of its own, and shows each bug as a run.
It tries the usual faults and guarantees, unless you ask your own question with any of these flags:
${questionFlags.map((flag) => `--${flag}`).join(' ')}
Then nothing fails unless --fault says so. Times are in simulated milliseconds.

${ownFlags.map((flag) => `  ${`--${flag}`.padEnd(14)} ${aboutFlag[flag]}`).join('\n')}

Without --strict, every verdict exits with 0. A wrong flag, or code that cannot run, exits with 2.
Manual: /manual/code on the site`;

/** Without a question, all usual faults and guarantees are tried. */
export const isSurvey = ({ given }: Flags): boolean => !questionFlags.some((flag) => given.has(flag));

/** A bare “No bug found” is kept for the usual faults and guarantees. After a question, it says what was asked. */
export function headlineFor(flags: Flags, { kind, headline }: LockVerdict): string {
  if (kind !== 'no-bug' || isSurvey(flags)) return headline;
  const { given, properties, choices } = flags;
  const faults = troubles.filter((one) => choices.faults.some((fault) => fault.kind === one && fault.atMost > 0));
  const where = properties.length > 0 ? ` for ${listed(properties, 'and')}` : '';
  const when =
    faults.length > 0
      ? `with ${listed(
          faults.map((one) => troubleWords[one]),
          'and',
        )}`
      : 'without a fault';
  const asked = listed(
    questionFlags.filter((flag) => given.has(flag)).map((flag) => `--${flag}`),
    'and',
  );
  const next = given.has('fault')
    ? `Leave out ${asked} to try the usual faults.`
    : `Add --fault, or leave out ${asked}.`;
  return `${headline.replace(/(?=,| \(|$)/, `${where} ${when}`)}. ${next}`;
}

export function refuseForProgram({ given, named, choices, properties }: Flags): void {
  if (named.length > 0) throw new UsageError(`check one program at a time; remove '${named[0]}'`);
  const isKnown = (flag: string): boolean =>
    [...ownFlags, 'program'].includes(flag) || (flag === 'lock' && choices.lock === 'redis');
  const idle = [...given].find((flag) => !isKnown(flag));
  if (idle) throw new UsageError(`the program's own code decides that, so --${idle} would change nothing`);
  const property = properties.find((id) => !(guarantees as readonly string[]).includes(id));
  if (property) throw new UsageError(noSuch('property of a program', property, guarantees));
  if (!(choices.ttl > 0 && choices.ttl < FOREVER))
    throw new UsageError('a program needs a --ttl in milliseconds, above 0');
  if (!(choices.clients >= 1 && choices.clients <= clientNames.length))
    throw new UsageError(`clients must be 1 to ${clientNames.length}`);
  const clients = clientNames.slice(0, given.has('clients') ? choices.clients : 2);
  for (const fault of choices.faults) refuseFault(fault, clients);
  const twice = choices.faults.find(({ kind }, at) => choices.faults.findIndex((other) => other.kind === kind) < at);
  if (twice) throw new UsageError(`--fault names ${twice.kind} twice; give it once, with a count`);
}

function refuseFault(fault: FaultChoice, clients: readonly string[]): void {
  const { kind, target = [] } = fault;
  if (!programFaults.includes(kind))
    throw new UsageError(`a program is checked with ${listed(programFaults, 'or')}, not with ${kind}`);
  const idle = idleDetail(fault);
  if (idle) throw new UsageError(idle);
  const nodes = kind === 'crash' || kind === 'loss' ? clients : [...clients, 'redis'];
  const unknown = [target].flat().find((node) => !nodes.includes(node));
  if (unknown) throw new UsageError(`${kind} can strike ${listed(nodes, 'or')}, not '${unknown}'`);
}

/** One question for each property. */
export function questionsOf({ given, choices, properties }: Flags, program: CodeProgram): readonly CodeQuestion[] {
  const usable = guarantees.filter((guarantee) => appliesTo(program, guarantee));
  const idle = properties.find((id) => !usable.includes(id as Guarantee));
  if (idle) throw new UsageError(`the program gives work() no token, so '${idle}' does not apply`);
  if (given.has('fence') && !program.hasTokens && choices.fence !== 'none' && choices.fence !== 'compare') {
    throw new UsageError('the program gives work() no token, so --fence would change nothing');
  }
  const asked = properties.length > 0 ? (properties as readonly Guarantee[]) : usable;
  if (given.has('within') && !asked.includes('nobody-stuck'))
    throw new UsageError("only 'nobody-stuck' waits, so --within would change nothing");
  return asked.map((guarantee) => ({
    guarantees: [guarantee],
    faults: choices.faults,
    within: choices.within,
    ...(given.has('hold') && { hold: choices.hold }),
    ...(given.has('fence') && { fence: choices.fence }),
  }));
}

/** The usual sizes, with the number of clients and the network that the flags name. */
export function planOf({ given, choices }: Flags): SearchPlan {
  const stages = usualStages(400_000, 800_000).map(
    (stage): SearchStage => ({
      ...stage,
      size: {
        ...stage.size,
        ...(given.has('clients') && { clients: choices.clients }),
        ...(given.has('network') && { network: choices.network }),
      },
      ...(given.has('max-states') && { effort: Number.POSITIVE_INFINITY }),
    }),
  );
  return { stages, timing: choices.timing, maxStates: choices.maxStates };
}
