// What a "holds" rests on, in sentences.

import { count, type FaultRule, listed, type Ms, USUAL } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import { troubleWords } from '../question.ts';
import type { SearchAnswer } from '../search/examine.ts';
import type { CodeProgram } from '../search/program.ts';
import { durationOf } from '../search/scale.ts';
import { retry, type Setup, type Size } from '../search/setup.ts';
import { canJudge } from '../search/stages.ts';

const faultNames: { readonly [kind: string]: string } = {
  clockJump: 'clock jump',
  delay: 'late message',
  loss: 'failed command',
};

const range = (setup: Setup, [from, to]: readonly [Ms, Ms]): string =>
  from === to ? durationOf(setup, from) : `${durationOf(setup, from)} to ${durationOf(setup, to)}`;

export function boundsOf(program: CodeProgram, all: readonly SearchAnswer[]): readonly string[] {
  const answers = all.filter(({ kind }) => kind === 'holds');
  const setups = answers.flatMap(({ searched }) => searched?.setup ?? []);
  const [first] = setups;
  if (!first) return [];
  const searches = [...new Set(setups.map(faultsAndWorkWords))].map((trouble) => {
    // Of the guarantees under one trouble, the one that was searched least.
    const same = answers.filter(({ searched }) => searched && faultsAndWorkWords(searched.setup) === trouble);
    const known = new Map(same.flatMap((answer) => answer.sizes).map((size) => [JSON.stringify(size), size]));
    const sizes = [...known].flatMap(([name, size]) =>
      same.every(
        (one) => one.sizes.some((own) => JSON.stringify(own) === name) || !canJudge(program, size, one.guarantee),
      )
        ? size
        : [],
    );
    return { trouble, sizes: sizeWords(sizes) };
  });
  const searched = [...new Set(searches.map(({ sizes }) => sizes))].map((sizes) => {
    const troubles = searches.filter((one) => one.sizes === sizes).map(({ trouble }) => trouble);
    return `Searched ${sizes}: ${troubles.join('; ')}.`;
  });
  const waiting = setups.find(({ properties }) => properties.includes('nobody-stuck'));
  const plain = setups.reduce((a, b) => (b.hold * b.msPerTick < a.hold * a.msPerTick ? b : a), first);
  const duringLongWork = setups.some(({ faults, hold }) => faults.length > 0 && hold > USUAL.hold)
    ? 'other or later faults'
    : 'a fault';
  const unfinished = unfinishedWords(program, answers);
  const lease = program.hasLease ? `The lease is ${shortDuration(Math.min(...program.leases) / 1000)}. ` : '';
  return [
    ...searched,
    `${keyWords(program)}${lease}A client may start whenever another is active. Its work is a read, ${durationOf(plain, plain.hold)} and a write.`,
    ...(waiting
      ? [
          `A client that calls again every ${range(waiting, retry)} counts as stuck after ${durationOf(waiting, waiting.within)}.`,
        ]
      : []),
    ...timingWords(program, first),
    ...(program.keepsState
      ? [
          `A call may leave state. The search keeps that of ${count(program.lateChange?.calls ?? 1, 'refused call')}, and of none among three clients.`,
        ]
      : []),
    ...(!program.runner.readsClock() &&
    setups.some(({ faults }) => faults.some(({ kind, targets }) => kind === 'clockJump' && !targets.includes('redis')))
      ? ['The code reads no clock, so a client’s clock changes nothing.']
      : []),
    ...(unfinished.length > 0 ? [`Not searched to the end: ${unfinished.join('; ')}.`] : []),
    `Not searched: more clients or faults, ${program.renews ? `${duringLongWork} during long work, ` : ''}a client library that sends a failed command again, and a Redis that fails.`,
  ];
}

function unfinishedWords(program: CodeProgram, answers: readonly SearchAnswer[]): readonly string[] {
  const troubleOf = ({ question: { faults, hold } }: SearchAnswer): string =>
    (hold === 'long' && faults.length > 0 && troubleWords.failedRenewal) ||
    listed(faults.map(({ kind }) => `a ${faultNames[kind] ?? kind}`)) ||
    (hold ? 'long work' : 'no fault');
  const wanted: Record<string, Size> = {
    'one process': { clients: 2, network: [1, 1], isOneProcess: true },
    'three clients': { clients: 3, network: [1, 1] },
  };
  return Object.entries(wanted).flatMap(([name, size]) => {
    const covers = ({ clients, isOneProcess }: Size): boolean =>
      clients >= size.clients && isOneProcess === size.isOneProcess;
    const open = answers.filter(({ sizes, guarantee }) => canJudge(program, size, guarantee) && !sizes.some(covers));
    return open.length > 0 ? `${name} with ${listed([...new Set(open.map(troubleOf))], 'or')}` : [];
  });
}

function keyWords({ lockKey }: CodeProgram): string {
  if (lockKey === null) return 'The lock’s key was not found, so who releases it was not checked. ';
  return lockKey === 'lock' ? '' : `The lock is taken to be the key “${lockKey}”. `;
}

function faultsAndWorkWords(setup: Setup): string {
  const work = setup.isLongWork ? [`work of ${durationOf(setup, setup.hold)}`] : [];
  return listed([...setup.faults.map((rule) => faultWords(setup, rule)), ...work]) || 'no fault';
}

function faultWords(setup: Setup, { kind, atMost, lasts, by }: FaultRule): string {
  const lengths =
    lasts?.toSorted((a, b) => a - b).map((ticks) => durationOf(setup, ticks)) ??
    by?.map((ticks) => `${durationOf(setup, Math.abs(ticks))} ${ticks < 0 ? 'back' : 'ahead'}`);
  return `${count(atMost, faultNames[kind] ?? kind)}${lengths ? ` of ${listed(lengths, 'or')}` : ''}`;
}

/** A size that another includes is left out. */
function sizeWords(all: readonly Size[]): string {
  const sizes = all.filter(({ isExact, isOneProcess }) => !isExact && !isOneProcess);
  const isIncluded = (size: Size): boolean =>
    sizes.some(
      (other) =>
        other !== size && other.clients >= size.clients && other.network[1] >= size.network[1] && !other.isCoarse,
    );
  const nameOf = ({ clients, network, isCoarse }: Size): string => {
    const times = [...new Set(network)].map((ms) => shortDuration(ms / 1000)).join(' to ');
    return `${count(clients, 'client')} with messages of ${times}${isCoarse ? ' (earliest and latest times only)' : ''}`;
  };
  const shared = all
    .filter(({ isOneProcess }) => isOneProcess)
    .map(({ clients }) => `${clients} requests in one process`);
  return [
    ...sizes
      .filter((size) => !isIncluded(size))
      .map(nameOf)
      .sort(),
    ...shared,
  ].join(', and ');
}

function timingWords({ timers }: CodeProgram, setup: Setup): readonly string[] {
  if (timers.length === 0) return [];
  const least = setup.msPerTick > 1 ? `in steps of ${durationOf(setup, 1)}, and ` : '';
  return [
    `Timers fire late: ${least}from the third wait for the lock on, after at least ${durationOf(setup, setup.minBackOff)}.`,
  ];
}
