// Ends the step that the learner saw, even if the plan has changed on another device since.
import 'server-only';
import { dayAt } from '#lib/day.ts';
import { readingNow } from '#lib/node/course/former-reading.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { isKnownLesson } from '#lib/node/course/moved.ts';
import { type Owner, type Transaction, transact } from '#lib/node/store/database.ts';
import { findEvening, type LessonStep, type StoredStep, saveEvening, withTries } from '#lib/node/store/evenings.ts';
import { findDepth, findSettings } from '#lib/node/store/plans.ts';
import { minutesOf, wholeMinutes } from '#lib/plan/minutes.ts';
import { minutesForWizard } from '#lib/plan/planner/extras.ts';
import { sheetMinutesOf } from '#lib/plan/sheet-minutes.ts';
import { fitsEvening } from '#lib/plan/step-schema.ts';
import { keysReadIn, passageKey, type Step } from '#lib/plan/types.ts';
import type { WorkInputs } from '#lib/sync/operation.ts';
import { storeReading } from '../lessons/reading.ts';
import { readEvenings, readLessons } from '../request/reads.ts';
import { mayAddEvening, plannedStep } from './evenings.ts';
import { parseTask, tasksOf } from './task.ts';
import { passagesRead, passagesToFinish } from './taught.ts';
import { startTonight } from './tonight.ts';

/** A spare section does not finish its chapter again, which would hide the corrections to the rest. */
async function finishesLesson(owner: Owner, step: LessonStep): Promise<boolean> {
  if ('until' in step) return step.until === null;
  const level = await findDepth(owner);
  const read = await passagesRead(owner, level, await readEvenings(owner));
  const open = passagesToFinish(lessonBySlug(step.slug), level);
  const isSpare = !step.passages.some((anchor) => open.includes(anchor));
  if (isSpare && (await readLessons(owner)).has(step.slug)) return false;
  return open.length > 0 && open.every((anchor) => read.has(passageKey(step.slug, anchor)));
}

/** The step as the learner has seen it. */
function asShown(step: StoredStep): StoredStep {
  return step.kind === 'lesson' && 'passages' in step ? { ...step, ...readingNow(step.slug, step.passages) } : step;
}

function readingStep(slug: string, passages: readonly string[]): Step {
  const read = lessonBySlug(slug)?.passages.filter(({ anchor }) => passages.includes(anchor)) ?? [];
  return { kind: 'lesson', slug, passages, minutes: wholeMinutes(minutesOf(read)) };
}

/** Only their step records these tasks. Grades, answers and wins have tables of their own. */
function unrecordedWork(task: string): Step | null {
  const { kind, id, anchors } = parseTask(task);
  if (kind === 'wizard') return { kind, minutes: minutesForWizard };
  if (kind === 'sheet') return { kind, minutes: sheetMinutesOf(0) };
  if (kind !== 'lesson' || !isKnownLesson(id)) return null;
  const { slug, passages } = readingNow(id, anchors);
  return readingStep(slug, passages);
}

/** The steps with this work among the done ones. An open part of the same lesson keeps only what is still unread. */
function withWork(steps: readonly StoredStep[], work: Step): readonly StoredStep[] {
  if (work.kind !== 'lesson') {
    const isThere = steps.some(({ kind, outcome }) => kind === work.kind && outcome === 'done');
    return isThere ? steps : [...steps, { ...work, outcome: 'done' }];
  }
  const { slug, passages } = work;
  const shortened = steps.map((stored): StoredStep => {
    const step = asShown(stored);
    if (step.outcome || !('passages' in step) || step.slug !== slug) return stored;
    const unread = step.passages.filter((anchor) => !passages.includes(anchor));
    if (unread.length === step.passages.length) return stored;
    return unread.length > 0 ? readingStep(slug, unread) : { ...step, outcome: 'done' };
  });
  const read = keysReadIn(shortened.flatMap((step) => ('passages' in step && step.outcome === 'done' ? step : [])));
  const rest = passages.filter((anchor) => !read.includes(passageKey(slug, anchor)));
  return rest.length > 0 ? [...shortened, { ...readingStep(slug, rest), outcome: 'done' }] : shortened;
}

/** A change of the plan deletes an evening without work. With only the late work in it, it would count as over. */
async function beginAgain(userId: string, date: string, now: number): Promise<void> {
  if ((await findEvening(userId, date))?.steps.length) return;
  const settings = await findSettings(userId);
  const day = settings && dayAt(now, settings.zone);
  if (day?.date === date) await startTonight(userId, now, day, { mayAdd: false });
}

async function indexOfTask(tx: Transaction, steps: readonly StoredStep[], task: string): Promise<number> {
  const level = await findDepth(tx);
  return tasksOf(steps.map((step) => plannedStep(step, level))).indexOf(task);
}

/** Repeating it changes nothing. Without a task, the index names the step, and one that names none is refused. */
export async function endStep(
  userId: string,
  { date, at: index, task, outcome }: WorkInputs['step'],
  now: number,
): Promise<{ readonly kind: 'saved' | 'no-such-step' }> {
  const work = task && outcome === 'done' ? unrecordedWork(task) : null;
  if (work) await beginAgain(userId, date, now);
  return transact(userId, async (tx) => {
    const evening = await findEvening(tx, date);
    const { steps = [], tries = [] } = evening ?? {};
    const at = task ? await indexOfTask(tx, steps, task) : index;
    const stored = steps[at];
    const step = stored ? (stored.outcome ? stored : asShown(stored)) : work;
    if (!step) return { kind: task ? 'saved' : 'no-such-step' };
    if (!stored && work) {
      const all = withWork(steps, work);
      if (fitsEvening(withTries(all, tries)) && (evening || (await mayAddEvening(tx))))
        await saveEvening(tx, date, all, now);
    } else if (!stored?.outcome || (work && stored.outcome === 'moved')) {
      // What one device has read counts, even if another has skipped it.
      await saveEvening(tx, date, steps.with(at, { ...step, outcome }), now);
    }
    if (step.kind === 'lesson' && outcome === 'done' && (await finishesLesson(tx, step)))
      await storeReading(tx, step.slug, now);
    return { kind: 'saved' };
  });
}
