// Outcomes and verdicts in words, for pages, the terminal and screen readers.
import type { Fence, OpOutcome, Pending, Phrase, Scenario, Verdict, Wording } from '../types/index.ts';

/** The engine's own units and names, as the terminal shows them. */
export const PLAIN: Wording = {
  time: (ms) => `${ms} ms`,
  scale: 1,
  token: (fence) => fence,
  tokenName: 'token',
  name: (id) => id,
  hold: 'lease',
  showsCounter: true,
  showsReadToken: true,
  isLabel: false,
};

const LABELS: Wording = { ...PLAIN, isLabel: true };

export function textOf(phrase: Phrase, wording = LABELS): string {
  return typeof phrase === 'string' ? phrase : phrase(wording);
}

export function tokenWords(fence: Fence, { tokenName, token }: Wording): string {
  return `${tokenName} ${token(fence)}`;
}

/** The store's counter, or what is added to it, in a statement. */
export function counted(value: number, { showsCounter }: Wording): string {
  return showsCounter ? `${value}` : '…';
}

const OUTCOMES: Record<Exclude<OpOutcome, 'lost'>, string> = {
  done: 'done',
  taken: 'finds it taken',
  held: 'gives up: held',
  timeout: 'gives up: no answer',
  refused: 'refused',
  conflict: 'conflict',
  deadlock: 'aborted: deadlock',
};

export function outcomeWords(scenario: Scenario, outcome: OpOutcome, { hold } = PLAIN): string {
  const lost = hold === 'lease' ? 'lease lost' : hold === null ? 'connection lost' : 'lock lost';
  return scenario.outcomes?.[outcome] ?? (outcome === 'lost' ? lost : OUTCOMES[outcome]);
}

export function count(n: number, one: string, many = `${one}s`): string {
  return `${n.toLocaleString('en-US')} ${n === 1 ? one : many}`;
}

export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** 'A, B and C'. */
export function listed(words: readonly string[], last: 'and' | 'or' = 'and'): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`;
}

export function faultWords(n: number): string {
  return n === 0 ? 'no fault' : n === 1 ? 'one fault' : n === 2 ? 'two faults' : `${n} faults`;
}

const TIMINGS = {
  earliest: 'trying each move at its earliest time',
  corners: 'trying each move at its earliest and latest time',
  'every-ms': 'trying every millisecond',
} as const;

/** A verdict with its basis: the number of states, and the instants that were tried. */
export function verdictWords(verdict: Verdict, kind: 'always' | 'sometimes', { scale } = PLAIN): string {
  const states = count(verdict.states, 'state');
  const timing = verdict.timing === 'every-ms' && scale > 1 ? 'trying every second' : TIMINGS[verdict.timing];
  switch (verdict.kind) {
    case 'holds': {
      if (kind === 'sometimes')
        return `Possible: reached in ${count(verdict.script?.length ?? 0, 'move')}, after ${states}.`;
      const within = verdict.faults === 0 ? '' : ` with up to ${faultWords(verdict.faults)}`;
      return `No failure found${within} (${states}, ${timing}).`;
    }
    case 'violated':
      if (verdict.script.length === 0) return `The search found no run that reaches it (${states}, ${timing}).`;
      return `Broken with ${faultWords(verdict.faults)} in ${count(verdict.script.length, 'move')}.`;
    case 'unknown': {
      const why = {
        states: 'the state limit',
        depth: 'the move limit',
        memory: 'the memory limit',
        cancel: '',
      }[verdict.stoppedBy];
      return `Stopped after ${states}${why && ` at ${why}`}: unknown.`;
    }
  }
}

/** Timers whose key is hard to read. The key itself is part of a move's label. */
const TIMERS: { readonly [key: string]: string } = {
  'patience is over': 'time to give up',
  'second lock: patience is over': 'second lock: time to give up',
  'stop before the lease ends': 'stop before the lock expires',
};

/** Lines that do nothing without a lock. */
const IDLE_LINES: { readonly [name: string]: string } = {
  acquire: 'start without a lock',
  'still mine?': 'nothing to check',
  release: 'nothing to release',
};

/** The name of a timer or a line, as people see it. */
export function pendingWords({ name, input }: Pending, { hold }: Wording): string {
  if (input.kind === 'timer') return TIMERS[name] ?? name;
  return hold === null ? (IDLE_LINES[name] ?? name) : name;
}
