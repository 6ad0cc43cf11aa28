// A simulated learner who follows the real plan. They have a memory that the site cannot see, grade each
// card once in an evening, in its lesson or in the review, and get one in four quizzes, predictions and picks wrong.

import { mainLessons } from '#content/path.ts';
import { ownPrefix } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import type { Miss } from '#lib/cards/miss.ts';
import { secondsToGrade } from '#lib/cards/schedule/effort.ts';
import { againOpensSince, missedAfter, withMistake } from '#lib/cards/schedule/mistake.ts';
import type { DeckEntry } from '#lib/cards/schedule/priority.ts';
import { graded, lapsed, type Memory, newMemory } from '#lib/cards/schedule/schedule.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { planCards } from '#lib/plan/plan-cards.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import {
  cardsReadIn,
  intro,
  keysReadIn,
  type LastAnswer,
  type Plan,
  type PlanSettings,
  type Progress,
  type Step,
} from '#lib/plan/types.ts';
import { chance as draws } from '#lib/seeded-random.ts';
import { dayMs } from '#lib/time.ts';
import { answered, chanceOf, rightAtFirst, shaken, type Trace } from './learner-memory.fixture.ts';
import { lessonBySlug } from './lessons.ts';
import { attributes, elements, lineOf, type MdxNode } from './mdx/mdx.ts';
import { cardOfMiss } from './misses/course-card.ts';
import { missText } from './misses/miss-text.ts';
import { courseCardById } from './misses/question-cards.ts';
import { openPath } from './open-path.ts';
import { lessonsOfPath } from './path.ts';
import { questionById } from './practice/questions.ts';
import { openSitting } from './sitting/open-sitting.ts';

export type Life = Omit<PlanSettings, 'interview'> & {
  readonly days: number;
  /** Counted from 0. */
  readonly missed?: readonly number[];
  readonly seed?: number;
  /** Days after 1 January 2026. */
  readonly start?: number;
};

export type LivedEvening = {
  readonly at: number;
  readonly progress: Progress;
  readonly plan: Plan;
  /** The time that its cards really took. */
  readonly cardMinutes: number;
  /** The card of each wrong answer. */
  readonly mistakes: readonly string[];
};

export type Lived = {
  readonly evenings: readonly LivedEvening[];
  readonly morning: Plan;
  readonly progressOnTheDay: Progress;
  /** The chance of knowing a card at nine on the day, before the morning's cards. */
  recallOf(id: string): number;
};

const hourMs = 3_600_000;
const puzzles = Array.from({ length: 20 }, (_, at) => `puzzle-${at}`);

/** The share of quizzes, predictions and picks that they get wrong, also in a second answer. */
const wrongShare = 0.25;

/** `memory` is what the site believes, and `trace` what the learner remembers. */
type Studied = DeckEntry & { readonly memory: Memory; readonly trace?: Trace };
type Deck = Map<string, Studied>;

/** Grades each card once, and returns the seconds that it takes. */
function study(deck: Deck, ids: readonly string[], start: number, chance: () => number): number {
  const today = dayAt(start, 'UTC');
  return ids.reduce((seconds, id) => {
    const now = start + seconds * 1000;
    const entry: Studied = deck.get(id) ?? { card: courseCardById(id)!, memory: newMemory(now) };
    const isNew = entry.memory.reps === 0;
    const grade = chance() < (entry.trace ? chanceOf(entry.trace, now) : rightAtFirst) ? 3 : 1;
    const missedAt = missedAfter(entry.missedAt, grade, now, today, againOpensSince(id));
    const trace = answered(entry.trace, grade, now);
    deck.set(id, { card: entry.card, memory: graded(id, entry.memory, grade, now), missedAt, trace });
    return seconds + secondsToGrade(entry.card, isNew);
  }, 0);
}

/** The course's card for a miss, or else the own card that the site writes for it. */
function cardFor(miss: Miss): DeckEntry['card'] {
  const id = cardOfMiss(miss);
  if (id) return courseCardById(id)!;
  const { guid, lesson } = missText(miss)!;
  return { id: ownPrefix + guid, lesson: lesson ?? '', depth: 'mid' };
}

/** Returns the id of the card. */
function saveMiss(deck: Deck, miss: Miss, now: number): string {
  const card = cardFor(miss);
  const { memory = newMemory(now), trace } = deck.get(card.id) ?? {};
  deck.set(card.id, { card, memory: lapsed(memory, now), missedAt: now, trace: shaken(trace, now) });
  return card.id;
}

/** The quizzes and predictions of these passages. */
export function askedIn(slug: string, anchors: readonly string[]): readonly Miss[] {
  const { tree, headings, passages } = lessonBySlug(slug)!;
  const starts = headings.filter(({ anchor }) => passages.some((passage) => passage.anchor === anchor));
  const isRead = (node: MdxNode): boolean =>
    anchors.includes(starts.findLast(({ line }) => line <= lineOf(node))?.anchor ?? intro);
  const read = (name: string) => elements(tree, name).filter(isRead).map(attributes);
  return [
    ...read('Quiz').map(({ id }): Miss => ({ kind: 'quiz', id: String(id) })),
    ...read('Demo').flatMap(({ id, predict }): Miss | [] =>
      predict ? { kind: 'prediction', id: String(predict), of: String(id) } : [],
    ),
  ];
}

const picksOf = (question: string, level: Life['level']): readonly Miss[] =>
  questionById(question)!
    .points.filter((point) => !isBeyond(point.level, level))
    .map(({ id }) => ({ kind: 'point', id, of: question }));

export function live({ days, minutes, level, missed = [], seed = 1, start = 0 }: Life): Lived {
  const draw = draws(seed);
  const chance = (): number => draw(1000) / 1000;
  const firstEvening = Date.UTC(2026, 0, 1 + start, 20);
  const startedOn = dayAt(firstEvening, 'UTC').date;
  const settings = { interview: addDays(startedOn, days), minutes, level };
  const deck: Deck = new Map();
  const taught = new Set<string>();
  const said = new Map<string, LastAnswer>();
  const played = new Set<'puzzle' | 'wizard'>();
  const exercised = new Set<string>();
  let lastMock: string | null = null;
  let hasTemplate = false;

  function progressAt(now: number): Progress {
    const begun = new Set([...deck].flatMap(([id, { memory }]) => (memory.reps > 0 ? id : [])));
    const today = dayAt(now, 'UTC');
    const entries = [...deck.values()].map((entry) => withMistake(entry, entry.missedAt, today));
    return {
      ...openPath({ taught, begun, said, played, exercised }),
      sitting: openSitting(taught, new Set()),
      kept: [],
      hadSheet: false,
      hasTemplate,
      now,
      today,
      startedOn,
      puzzles,
      lastMock,
      hasRead: taught.size > 0,
      begunToday: 0,
      cards: planCards(entries, { minutes, level, path: mainLessons }, today, lessonsOfPath()),
    };
  }

  const wrongAmong = (asked: readonly Miss[]): readonly Miss[] => asked.filter(() => chance() < wrongShare);

  function answer(question: string, on: string): readonly Miss[] {
    const picks = picksOf(question, level);
    const wrong = wrongAmong(picks);
    const isRepeated = said.has(question);
    said.set(question, {
      on,
      share: 1 - wrong.length / picks.length,
      isRepeated,
      isReady: isRepeated && wrong.length === 0,
    });
    return wrong;
  }

  /** Does a step other than the cards, and returns its wrong answers. */
  function work(step: Step, now: number, progress: Progress): readonly Miss[] {
    for (const key of keysReadIn([step])) taught.add(key);
    study(deck, cardsReadIn(progress, [step]), now, chance);
    if (step.kind === 'puzzle' || step.kind === 'wizard') played.add(step.kind);
    if (step.kind === 'exercise') exercised.add(step.exercise);
    if (step.kind === 'lesson') return wrongAmong(askedIn(step.slug, step.passages));
    if (step.kind === 'answer') return answer(step.question, progress.today.date);
    if (step.kind === 'template') {
      hasTemplate = true;
      return wrongAmong(picksOf(step.question, level));
    }
    if (step.kind !== 'mock') return [];
    lastMock = progress.today.date;
    const cases = progress.questions.filter(({ needs }) => needs.every(({ id }) => taught.has(id)));
    return wrongAmong(picksOf(cases[draw(cases.length)]!.id, level));
  }

  const evenings = Array.from({ length: days }, (_, at) => at)
    .filter((at) => !missed.includes(at))
    .map((at): LivedEvening => {
      const progress = progressAt(firstEvening + at * dayMs);
      const plan = planFor(progress, settings);
      const mistakes: string[] = [];
      let seconds = 0;
      let { now } = progress;
      for (const step of plan.tonight) {
        const end = now + step.minutes * 60_000;
        if (step.kind === 'cards') seconds += study(deck, step.cards, now, chance);
        else mistakes.push(...work(step, now, progress).map((miss) => saveMiss(deck, miss, end)));
        now = end;
      }
      return { at, progress, plan, cardMinutes: seconds / 60, mistakes };
    });
  const nine = firstEvening + days * dayMs - 11 * hourMs;
  const recallOf = (id: string): number => (deck.get(id)?.memory.reps ? chanceOf(deck.get(id)!.trace!, nine) : 0);
  const progressOnTheDay = progressAt(nine);
  return { evenings, morning: planFor(progressOnTheDay, settings), progressOnTheDay, recallOf };
}
