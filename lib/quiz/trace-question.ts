// A question about a generated run. The author names the scenario, the property and what to ask: `<Quiz kind="trace"
// demo="…" property="…" ask="…" />`. The run, the options and the right answer come from the engine. The result is
// plain data, so a page can show it without the engine.
import { toQuery } from '#lib/demo/demo-url.ts';
import { steppedStoryOf } from '#lib/demo/story.ts';
import { toldStepsOf } from '#lib/demo/text/scene-words.ts';
import { upTo } from '#lib/demo/trace-of.ts';
import { toldTrace } from '#lib/demo/wording.ts';
import { compile, type LockEvent, type PropertyId, propertyById, type Scenario, type System } from '#lib/lock/index.ts';
import { chance } from '#lib/seeded-random.ts';
import { checksTokens, moment } from '#lib/story/run.ts';
import type { Story } from '#lib/story/story.ts';
import { type History, type HistoryLine, historyOf } from './history.ts';
import type { TraceAsk } from './quiz.ts';

export type TraceSpec = { readonly demo: string; readonly ask: TraceAsk; readonly property: PropertyId };

type TraceOption = {
  readonly text: string;
  /** The line that it points at; null if it is about the whole run. */
  readonly line: number | null;
  /** Why it is right or wrong. */
  readonly why: string;
};

export type TraceQuestion = TraceSpec & {
  readonly seed: number;
  /** Title of the scenario. */
  readonly title: string;
  /** What the property claims. */
  readonly claim: string;
  readonly lines: readonly { readonly time: string; readonly text: string }[];
  /** With its verdict. It numbers the offered options that point at a line. */
  readonly picture: Story;
  /** A stored answer is an index among these. */
  readonly options: readonly TraceOption[];
  /** The indices of the options that the reader sees. */
  readonly offered: readonly number[];
  readonly right: number;
  /** The engine's verdict in words. */
  readonly told: string;
  /** The line at which the property breaks. */
  readonly brokenAt: number | null;
  /** The demo at this step of exactly this run. */
  readonly href: string;
};

export const traceAsks: Readonly<Record<TraceAsk, string>> = {
  safe: 'Is this order of events safe?',
  step: 'Which step breaks the claim?',
  refused: 'Which write should have been refused?',
};

/** Null if the scenario has no run that suits the question: a mistake in the lesson or in the address. */
export function traceQuestion(
  demo: Scenario,
  { ask, property }: Omit<TraceSpec, 'demo'>,
  seed: number,
): TraceQuestion | null {
  // A history starts with the first grant, so its tokens count from 1.
  const scenario: Scenario = { ...demo, words: { ...demo.words, earlierGrants: 0 } };
  if (ask === 'refused' && !aboutWrites.includes(property)) return null;
  const history = historyOf(scenario, property, seed, fits[ask]);
  if (!history) return null;
  const { trace, lines, violation } = history;
  const claim = propertyById(property)?.title ?? '';
  const brokenAt = violation && lines.findIndex(({ step }) => step === violation.step);
  const cursor = violation ? violation.step + 1 : trace.steps.length;
  const system = compile(scenario);
  const told =
    toldTrace(system, trace).violations.find((one) => one.property === property)?.words ??
    `No step breaks the claim. ${claim}`;
  const withTokens =
    property === 'no-stale-write' ||
    'rising-tokens' in scenario.expect ||
    checksTokens({ choices: { fence: scenario.resource } });
  const plain = lines.map((line) => ({ ...line, text: plainWordsOf(system, history, line, withTokens) }));
  const { options, right } = optionsByAsk[ask]({ history: { ...history, lines: plain }, told, brokenAt });
  const offered = ask === 'step' ? fewAround(right, options.length, seed) : [...options.keys()];
  const pinned = offered.flatMap((at) => lines[options[at]?.line ?? -1] ?? []);
  return {
    demo: scenario.id,
    ask,
    property,
    seed,
    title: scenario.title,
    claim,
    lines: lines.map(({ time, text }) => ({ time, text })),
    picture: pictureOf(system, history, property, pinned, withTokens),
    options,
    offered,
    right,
    told,
    brokenAt,
    href: `/demos/${scenario.id}${toQuery(system, trace, cursor)}`,
  };
}

/** As many as a picture can number. */
const maxOffered = 4;

/** The right index and a few others, in their order. */
function fewAround(right: number, total: number, seed: number): number[] {
  const next = chance(seed);
  const chosen = new Set([right]);
  while (chosen.size < Math.min(maxOffered, total)) chosen.add(next(total));
  return [...chosen].sort((one, two) => one - two);
}

/** “A writes 1, with token 2.”, where the log has the message and the store's answer. */
function plainWordsOf(system: System, { trace }: History, { step, text }: HistoryLine, withTokens: boolean): string {
  const access = trace.steps[step]?.events.find((event) => event.kind === 'accessed');
  const words = access && toldStepsOf(system, trace).find((one) => one.step === step)?.words;
  if (!words) return text;
  // The picture names a write by its token, so a value alone would be taken for that.
  const token = `${system.scenario.words?.token ?? 'token'} ${access.fence}`;
  return withTokens && access.what === 'write' && access.accepted && access.fence > 0
    ? words.replace(/\.$/, `, with ${token}.`)
    : words;
}

/** Only the claim in question counts. A safe run gets no verdict, since it may break another one. */
function pictureOf(
  system: System,
  { trace, lines, violation }: History,
  property: PropertyId,
  pinned: readonly HistoryLine[],
  withTokens: boolean,
): Story {
  const shown = { ...upTo(trace, lines.at(-1)!.step + 1), violations: violation ? [violation] : [] };
  return steppedStoryOf(system, shown, {
    isOver: false,
    question: { property, pins: pinned.map(({ step }) => moment(trace.steps[step]!.at.$at, step)) },
    withTokens,
  }).story;
}

/** Properties that a write can break. */
const aboutWrites: readonly PropertyId[] = ['no-lost-update', 'no-stale-write', 'no-double-effect'];

type Judged = { readonly history: History; readonly told: string; readonly brokenAt: number | null };
type Answers = { readonly options: readonly TraceOption[]; readonly right: number };

const fits: Readonly<Record<TraceAsk, (history: History) => boolean>> = {
  safe: () => true,
  step: ({ violation, lines }) => violation !== null && lines.length >= 4,
  refused: isAboutWrites,
};

const optionsByAsk: Readonly<Record<TraceAsk, (judged: Judged) => Answers>> = {
  safe: ({ told, brokenAt }) => ({
    options: [
      { text: 'Safe', line: null, why: told },
      { text: 'Not safe', line: null, why: told },
    ],
    right: brokenAt === null ? 0 : 1,
  }),
  step: ({ history: { lines }, told, brokenAt }) => ({
    options: lines.map((line, at) => ({
      text: line.text,
      line: at,
      why: at === brokenAt ? told : stepWhy(at, brokenAt ?? -1, lines),
    })),
    right: brokenAt ?? -1,
  }),
  refused: ({ history, told, brokenAt }) => {
    const writes = acceptedWrites(history);
    const options = writes.map(({ line, event }) => ({
      text: history.lines[line]?.text ?? '',
      line,
      why: line === brokenAt ? told : `Nothing was wrong with ${event.who}’s write when it arrived.`,
    }));
    const none = { text: 'None: every write was valid', line: null, why: told };
    const right = brokenAt === null ? writes.length : writes.findIndex(({ line }) => line === brokenAt);
    return { options: [...options, none], right };
  },
};

function stepWhy(at: number, brokenAt: number, lines: readonly HistoryLine[]): string {
  const when = lines[brokenAt]?.time;
  return at < brokenAt
    ? `The claim still holds here. It breaks later, at ${when}.`
    : `The claim broke earlier, at ${when}.`;
}

type Write = { readonly line: number; readonly event: Extract<LockEvent, { kind: 'accessed' }> };

function acceptedWrites({ trace, lines }: History): readonly Write[] {
  return lines.flatMap(({ step }, line) =>
    (trace.steps[step]?.events ?? []).flatMap((event) =>
      event.kind === 'accessed' && event.what === 'write' && event.accepted ? [{ line, event }] : [],
    ),
  );
}

/**
 * Accepts a run with at least two writes and exactly one to blame. With fencing tokens, the write that breaks the
 * property must also be the only one with a token lower than one that the store has already seen.
 */
function isAboutWrites(history: History): boolean {
  const { trace, lines, violation } = history;
  const writes = acceptedWrites(history);
  const own = violation && lines.findIndex(({ step }) => step === violation.step);
  if (writes.length < 2 || new Set(writes.map(({ line }) => line)).size < writes.length) return false;
  if (own !== null && !writes.some(({ line }) => line === own)) return false;
  let highest = 0;
  const late: number[] = [];
  for (const [index, { events }] of trace.steps.entries()) {
    for (const event of events) {
      if (event.kind !== 'accessed') continue;
      if (event.what === 'write' && event.accepted && event.fence < highest) late.push(index);
      highest = Math.max(highest, event.fence);
    }
  }
  // Without tokens, nothing decides whether a write after the break was right, so there must be none.
  if (highest === 0) return own === null || own === writes.at(-1)?.line;
  return violation === null ? late.length === 0 : late.length === 1 && late[0] === violation.step;
}
