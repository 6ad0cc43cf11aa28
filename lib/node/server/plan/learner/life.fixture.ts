// A simulated learner follows a plan on the open site, through its real actions, routes and store.
import { placement } from '#content/path.ts';
import { addDays, dateAt } from '#lib/day.ts';
import { makeMemo } from '#lib/memo.ts';
import { findProfile } from '#lib/node/store/users.ts';
import { currentStep } from '#lib/plan/shown.ts';
import type { Plan, PlanSettings, Progress, Step } from '#lib/plan/types.ts';
import type { StepWithEarlier } from '#lib/quiz/earlier-question.ts';
import { dayMs } from '#lib/time.ts';
import { savePlan, startEvening } from '../../../../../app/plan/actions.ts';
import { openSite } from '../../fresh-site.fixture.ts';
import { dropSession, startSession } from '../../session/session.ts';
import { viewer } from '../../session/viewer.ts';
import { loadProgress } from '../plan.ts';
import { eveningAsPlanned, loadTonight } from '../tonight.ts';
import { type Habits, Learner } from './learner.fixture.ts';
import { act, get, submit } from './requests.fixture.ts';
import { answerQuiz, doStep } from './steps.fixture.ts';

export type Life = Omit<PlanSettings, 'interview'> &
  Omit<Habits, 'zone'> & {
    readonly days: number;
    /** Counted from 0. */
    readonly missed?: readonly number[];
    /** Days after 1 January 2026. */
    readonly start?: number;
    /** They pass every question of the placement test before their first evening. */
    readonly isPlaced?: boolean;
  };

/** What home shows before an evening, and the progress that it comes from. */
type Home = { readonly plan: Plan; readonly progress: Progress };

export type LivedEvening = Home & {
  /** The steps that they did, with the cards that the review really dealt. */
  readonly steps: readonly Step[];
  /** The evening as their browser had it. */
  readonly shown: readonly StepWithEarlier[];
  /** The time that its reviews really took. */
  readonly cardMinutes: number;
  /** The card of each wrong answer outside a review. */
  readonly mistakes: readonly string[];
};

export type Lived = {
  readonly userId: string;
  /** The plan that they saw on its first day. */
  readonly promised: Plan;
  readonly progressAtFirst: Progress;
  readonly evenings: readonly (LivedEvening & { readonly at: number })[];
  readonly morning: Plan;
  readonly progressOnTheDay: Progress;
  /** The chance of knowing a card at nine on the day, before the morning's cards. */
  recallOf(id: string): number;
};

const hourMs = 3_600_000;

const homeOf = ({ id, now, today }: Learner): Promise<Home> =>
  get(now, async () => ({
    plan: (await loadTonight(id, now, today)).plan,
    progress: await loadProgress(id, now, today),
  }));

/** Signs in a user who has a plan already. */
export async function signedIn(userId: string, now: number, habits: Habits): Promise<Learner> {
  const { sessionVersion } = (await findProfile(userId))!;
  await act(now, () => startSession(userId, sessionVersion));
  return new Learner(userId, now, habits);
}

/** Presses Start or Continue at this time, or asks for `more` after an evening, and does every step that is open. */
export async function liveEvening(
  learner: Learner,
  now: number,
  round: 'current' | 'more' = 'current',
): Promise<LivedEvening> {
  learner.now = now;
  const home = await homeOf(learner);
  const { today } = learner;
  const known = learner.mistakes.length;
  const steps: Step[] = [];
  let seconds = 0;
  if (home.plan.tonight.length > 0) await submit(now, { round }, startEvening);
  const evening = await get(now, () => eveningAsPlanned(learner.id, today));
  for (const [offset, step] of home.plan.tonight.entries()) {
    const at = currentStep(evening!) + offset;
    const shown = evening!.steps[at]!;
    const { now: start, cardSeconds } = learner;
    steps.push(await doStep(learner, step, shown));
    if (step.kind === 'cards') seconds += learner.cardSeconds - cardSeconds;
    learner.now = Math.max(learner.now, start + 60_000 * step.minutes);
    await learner.send({ kind: 'step', input: { date: today.date, at, task: shown.task, outcome: 'done' } });
  }
  await learner.noteMistakes();
  const mistakes = learner.mistakes.slice(known);
  return { ...home, steps, shown: evening?.steps ?? [], cardMinutes: seconds / 60, mistakes };
}

/** A visitor saves a plan, which makes them a guest. */
async function begin({ days, minutes, level, isPlaced, ...habits }: Life, now: number): Promise<Learner> {
  await act(now, dropSession);
  await submit(now, { interview: addDays(dateAt(now, 'UTC'), days), minutes, level }, (form) => savePlan(null, form));
  const learner = new Learner((await get(now, viewer))!.id, now, habits);
  for (const { quiz } of isPlaced ? placement : []) await answerQuiz(learner, quiz, true, 3);
  return learner;
}

/** From the plan's form to the morning of the interview, on the site that is open. */
export async function followPlan(life: Life): Promise<Lived> {
  const { days, missed = [], start = 0 } = life;
  const first = Date.UTC(2026, 0, 1 + start, 20);
  const learner = await begin(life, first - hourMs);
  const { plan: promised, progress: progressAtFirst } = await homeOf(learner);
  const evenings = [];
  for (let at = 0; at < days; at += 1)
    if (!missed.includes(at)) evenings.push({ at, ...(await liveEvening(learner, first + at * dayMs)) });
  learner.now = first + days * dayMs - 11 * hourMs;
  const { plan: morning, progress: progressOnTheDay } = await homeOf(learner);
  return {
    userId: learner.id,
    promised,
    progressAtFirst,
    evenings,
    morning,
    progressOnTheDay,
    recallOf: (id) => learner.recallOf(id),
  };
}

/** Several tests look at the same life, and one takes seconds. */
const lives = makeMemo<Promise<Lived>>(40);

/** The same on a site of its own. */
export const live = (life: Life): Promise<Lived> =>
  lives(JSON.stringify(Object.entries({ seed: 1, missed: [], ...life }).sort()), async () => {
    const site = await openSite();
    return followPlan(life).finally(() => site.close());
  });

/** For a test that asks the planner directly. */
export const newcomersProgress = async (): Promise<Progress> =>
  (await live({ days: 2, minutes: 25, level: 'senior', missed: [0, 1] })).progressAtFirst;
