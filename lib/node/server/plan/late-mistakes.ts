// The steps with cards that take up the mistakes which a learner makes during the evening. The stored steps stay as
// they are, because their cards name their tasks.
import 'server-only';
import { secondsToGrade } from '#lib/cards/schedule/effort.ts';
import { effectiveEvents } from '#lib/cards/schedule/fold.ts';
import { isFinished } from '#lib/cards/schedule/review.ts';
import type { Day } from '#lib/day.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { findStates, unstarted } from '#lib/node/store/card-states.ts';
import type { Owner } from '#lib/node/store/database.ts';
import { findLogs } from '#lib/node/store/review-log.ts';
import { type EveningNow, isOpen, type StepNow } from '#lib/plan/evening-now.ts';
import { wholeMinutes } from '#lib/plan/minutes.ts';
import { readActivity, readMistakes } from '../request/reads.ts';

type Missed = readonly (readonly [id: string, at: number])[];

/** The open mistakes that were last missed since then, oldest first. */
async function missedSince(owner: Owner, day: Day, since: number): Promise<Missed> {
  return [...(await readMistakes(owner, day))].filter(([, at]) => at >= since).sort((one, two) => one[1] - two[1]);
}

const minutesFor = (ids: readonly string[], areNew: boolean): number =>
  ids.reduce((sum, id) => sum + secondsToGrade(courseCardById(id) ?? { id }, areNew), 0) / 60;

/** Mistakes made while the opening cards are unfinished come first among them. A later step would overrun. */
export async function withOpeningMistakes(owner: Owner, day: Day, evening: EveningNow): Promise<EveningNow> {
  const opening = evening.steps[0];
  if (opening?.step.kind !== 'cards' || opening.step.isMisses || !isOpen(opening)) return evening;
  const { step } = opening;
  const since = step.since ?? evening.startedAt;
  const activity = await readActivity(owner, day);
  // A card that was only failed with Again has had its turn tonight.
  const wasMissed = (id: string): boolean => Boolean(activity.get(id)?.[3]);
  // Today's activity costs far less than the mistakes, which need the whole log.
  if (![...activity.keys()].some(wasMissed)) return evening;
  const missed = (await missedSince(owner, day, since)).filter(([id]) => wasMissed(id));
  if (missed.length === 0) return evening;
  const ids = missed.map(([id]) => id);
  const states = await findStates(owner, ids);
  const waiting = missed.filter(([id, missedAt]) => !isFinished({ ...(states.get(id) ?? unstarted), missedAt }, since));
  const cards = [...new Set([...ids, ...step.cards])];
  const cardsLeft = [...new Set([...waiting.map(([id]) => id), ...opening.cardsLeft])];
  const added = ids.filter((id) => !step.cards.includes(id));
  const minutes = wholeMinutes(step.minutes + minutesFor(added, true));
  const done = 1 - cardsLeft.length / cards.length;
  return {
    ...evening,
    steps: evening.steps.with(0, { ...opening, widened: { ...step, cards, minutes }, cardsLeft, done }),
  };
}

/**
 * The moment after the last of these cards was first missed tonight. Only later grades count for the step, so it asks
 * a card that was failed in a lesson, and does not start over when one is failed again.
 */
async function afterFirstMisses(owner: Owner, ids: readonly string[], start: number): Promise<number> {
  const firsts = [...(await findLogs(owner, ids)).values()].map(
    (log) =>
      effectiveEvents(log).find(
        (event) => event.at >= start && (event.kind === 'miss' || (event.kind === 'grade' && event.grade === 1)),
      )?.at ?? 0,
  );
  return Math.max(start, ...firsts.map((at) => at + 1));
}

const isMissesStep = ({ step }: StepNow): boolean => step.kind === 'cards' && step.isMisses === true;

/** A sitting's step for its misses has them all. It is over once it is reached and none is left. */
export async function withTonightsMisses(owner: Owner, day: Day, evening: EveningNow): Promise<EveningNow> {
  const { steps, startedAt } = evening;
  const at = steps.findIndex((one) => isMissesStep(one) && isOpen(one));
  const now = steps[at];
  if (now?.step.kind !== 'cards') return evening;
  const { step } = now;
  // The first such step also has what was missed before the sitting began, or before its length was changed.
  const isFirst = !steps.some((one) => isMissesStep(one) && one.state === 'done');
  const start = isFirst ? day.start : (step.since ?? startedAt);
  const missedAt = new Map(await missedSince(owner, day, start));
  const cards = [...missedAt.keys()];
  const since = await afterFirstMisses(owner, cards, start);
  const states = await findStates(owner, cards);
  const cardsLeft = cards.filter(
    (id) => !isFinished({ ...(states.get(id) ?? unstarted), missedAt: missedAt.get(id) }, since),
  );
  const isReached = !steps.slice(0, at).some(isOpen);
  // A mistake after the cheat sheet waits for the morning.
  const isPassed = at + 1 < steps.length && !isOpen(steps[at + 1]!);
  const isOver = isReached && (cardsLeft.length === 0 || isPassed);
  const minutes = wholeMinutes(Math.max(minutesFor(cards, false), isReached ? 0 : step.minutes));
  const widened = { ...step, cards, since, minutes };
  const done = isOver ? 1 : isReached ? 1 - cardsLeft.length / cards.length : 0;
  return { ...evening, steps: steps.with(at, { ...now, widened, cardsLeft, done, state: isOver ? 'done' : 'open' }) };
}
