// An evening as the home page and the step bar show it. Plain data, so that the browser can keep it while the learner
// moves between pages.
import type { Step } from './types.ts';

/** The most characters of the sentence with which a learner tries a chapter's question before reading it. */
export const maxFirstTry = 300;

export type ShownStep = {
  /** Names the step within its evening. An evening that an older release stored in the browser has none. */
  readonly task?: string | undefined;
  /** A puzzle is a `level` in the evenings that browsers have stored. */
  readonly kind: Exclude<Step['kind'], 'puzzle'> | 'level';
  /** Id of the lesson, question, puzzle or exercise; else empty. */
  readonly id: string;
  /** `Recall 14 cards`. */
  readonly title: string;
  /** A short label of a word or two. */
  readonly name: string;
  /** The title of the lesson, question or puzzle; empty for cards. */
  readonly about: string;
  /** Why a question is asked again so soon. */
  readonly why?: string | undefined;
  readonly href: string;
  /** The anchors of the passages to read. */
  readonly passages?: readonly string[] | undefined;
  /** From the server, for a lesson whose text has moved since it was planned: where that text is today. */
  readonly moved?: Pick<ShownStep, 'id' | 'passages'> | undefined;
  /** For a lesson that an older release planned: the heading at which it stops. */
  readonly until: string | null;
  /** The question was answered on an earlier day. */
  readonly isRehearsal?: boolean | undefined;
  readonly minutes: number;
  readonly state: 'open' | 'done' | 'moved';
  /** The finished part, from 0 to 1. */
  readonly done: number;
};

export type ShownEvening = {
  readonly date: string;
  /** The end of the learner's day and so of this evening. */
  readonly ends: number;
  readonly steps: readonly ShownStep[];
};

export const sittingHref = '/plan/tomorrow';

/** The evening that a sitting of these minutes would be. */
export type OfferedSitting = { readonly minutes: number; readonly evening: ShownEvening };

/** The index of the current step; -1 when all are over. */
export const currentStep = ({ steps }: ShownEvening): number => steps.findIndex(({ state }) => state === 'open');

/** A step as the learner saw it, with its evening's date and its index then. */
export type SeenStep = ShownStep & { readonly date: string; readonly at: number };

export function seenAt(evening: ShownEvening, at: number): SeenStep | null {
  const step = evening.steps[at];
  return step ? { ...step, date: evening.date, at } : null;
}

/** Where the evening has this step now; -1 if the plan no longer has it. */
export function indexOfStep({ date, steps }: ShownEvening, seen: SeenStep): number {
  const isSame = ({ task, kind, id }: ShownStep, at: number): boolean =>
    task && seen.task ? task === seen.task : at === seen.at && kind === seen.kind && id === seen.id;
  return date === seen.date ? steps.findIndex(isSame) : -1;
}

/** A step can continue on a page below its own, for example that of a saved answer. */
export function isAt(path: string, { kind, href }: ShownStep): boolean {
  const page = href.split(/[?#]/)[0]!;
  // A saved template has its address beside the empty one.
  return `${path}/`.startsWith(`${kind === 'template' ? page.replace(/\/build$/, '') : page}/`);
}

/** Whole minutes left for tonight; at least 1 while a step is open. */
export function minutesLeft({ steps }: ShownEvening): number {
  const open = steps.filter(({ state }) => state === 'open');
  const left = open.reduce((sum, { minutes, done }) => sum + minutes * (1 - done), 0);
  return Math.max(Math.min(1, open.length), Math.round(left));
}

/** The evening after one of its steps has ended. */
export function withEnded(evening: ShownEvening, at: number, outcome: 'done' | 'moved'): ShownEvening {
  const steps = evening.steps.map((step, place) =>
    place === at && step.state === 'open' ? { ...step, state: outcome, done: 1 } : step,
  );
  return { ...evening, steps };
}

/** The evening with this part of the current step done. Going back a screen does not raise the time that is left. */
export function withProgress(evening: ShownEvening, done: number): ShownEvening {
  const at = currentStep(evening);
  const share = Math.min(1, Math.max(evening.steps[at]?.done ?? 0, done));
  return { ...evening, steps: evening.steps.map((step, place) => (place === at ? { ...step, done: share } : step)) };
}

/** The evening with each lesson at the place that has its text today. */
export function followingMoves(evening: ShownEvening): ShownEvening {
  return { ...evening, steps: evening.steps.map(({ moved, ...step }) => ({ ...step, ...moved })) };
}
