// A repair on the design screen. The diagram and the sentence are read from the choices that the engine searches, so
// they cannot disagree with its verdict. Every repair tells a millisecond of the engine as a second.
import type { Diagram } from '#lib/diagram/diagram.ts';
import { backends, type Choices } from '#lib/lock/index.ts';
import { type Check, type Design, describeDesign, isLeased, locks } from '#lib/practice/attack/design.ts';
import type { DesignChoice } from '#lib/practice/design/choices.ts';
import { type DiagramDetails, diagramOfDesign } from '#lib/practice/design/diagram.ts';
import { sentenceOfDesign } from '#lib/practice/design/sentence.ts';
import { choicesWith, type Picks, type RepairPuzzle, repaired } from './repair.ts';
import { finishes } from './repair-judgement.ts';
import { slugOf } from './repair-url.ts';

const actorOf = ({ scene }: RepairPuzzle): string => scene?.client ?? 'client';

/** The engine lists these checks among its locks. */
const locklessChecks: Readonly<Record<string, Check>> = {
  'conditional-update': 'conditional',
  'unique-constraint': 'unique',
  'idempotency-key': 'idempotency-key',
};

const fenceChecks: Readonly<Record<Choices['fence'], Check>> = {
  none: 'none',
  writes: 'write-token',
  'reads-and-writes': 'token',
  compare: 'conditional',
};

function designOf({ lock, ttl, renew, fence }: Choices): Design {
  return {
    lock: lock === 'redis-replica' ? 'redis' : (locks.find((id) => id === lock) ?? 'none'),
    leaseSeconds: ttl,
    renews: renew === 'auto' ? !!backends[lock]?.heartbeatsPerTtl : renew !== 'none',
    check: locklessChecks[lock] ?? fenceChecks[fence],
  };
}

/** What a puzzle's knobs can set and a design has no place for: its words in the diagram, and its sentence. */
type Detail = DiagramDetails & { readonly sentence: string };

function detailsOf({ lock, recheck, release, options }: Choices, design: Design, actor: string): Detail[] {
  const retry = Array.isArray(options.retry) ? `${[...new Set(options.retry)].join(' to ')} s` : null;
  const details: (Detail | false)[] = [
    lock === 'redis-replica' &&
      (options.waitFor
        ? { lock: 'waits for its replica', sentence: 'Redis waits for its replica.' }
        : { lock: 'copied later', sentence: 'Redis copies the lock to its replica later.' }),
    release === 'blind' && {
      lock: 'released by DEL',
      sentence: 'A release deletes the key without checking its owner.',
    },
    recheck && { write: 'checks lease, then writes', sentence: `A ${actor} checks its lease before it writes.` },
    isLeased(design.lock) &&
      retry !== null && { acquire: `retries after ${retry}`, sentence: `A waiting ${actor} retries after ${retry}.` },
  ];
  return details.filter((detail) => detail !== false);
}

type ShownRepair = {
  readonly diagram: Diagram;
  readonly sentence: string;
  /** Why these settings cannot be combined. */
  readonly obstacle: string | null;
};

export function showRepair(puzzle: RepairPuzzle, picks: Picks): ShownRepair {
  const choices = choicesWith(puzzle, picks);
  const design = designOf(choices);
  const words = { actor: actorOf(puzzle), store: 'the store', writes: 'writes' };
  const details = detailsOf(choices, design, words.actor);
  const isRefused = repaired(puzzle, picks, finishes).kind === 'refused';
  return {
    diagram: diagramOfDesign(design, words, Object.assign({}, ...details)),
    sentence: [sentenceOfDesign(design, words), ...details.map(({ sentence }) => sentence)].join(' '),
    obstacle: isRefused
      ? 'This design keeps the data itself, so no other store can check a token. Choose “Nothing”.'
      : null,
  };
}

export function describeRepair(puzzle: RepairPuzzle, picks: Picks): string {
  const choices = choicesWith(puzzle, picks);
  const design = designOf(choices);
  const details = detailsOf(choices, design, actorOf(puzzle)).map(
    ({ lock, acquire, write }) => lock ?? acquire ?? write,
  );
  return `${[describeDesign(design), ...details].join(', ')}.`;
}

/** The numbers come last, where two of them share a row. */
export function choicesOfRepair({ knobs }: RepairPuzzle, picks: Picks): readonly DesignChoice<Picks>[] {
  const choices = knobs.map((knob, at) => ({
    name: slugOf(knob),
    question: knob.name,
    value: String(picks[at]),
    isNarrow: knob.settings.every(({ label }) => /^\d+ (s|min)$/.test(label)),
    options: knob.settings.map(({ label }, setting) => ({
      value: String(setting),
      label,
      leadsTo: picks.with(at, setting),
    })),
  }));
  return choices.sort((one, other) => Number(one.isNarrow) - Number(other.isNarrow));
}
