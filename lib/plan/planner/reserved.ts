// The steps that a plan keeps before it reads more: the second answers to the main questions, and then the last mock
// interview, the template and the wizard. They go into the minutes that the chapters leave on each evening.
import { addDays, daysBetween } from '#lib/day.ts';
import { mockMinutes, week } from '../dates.ts';
import { minutesOf } from '../minutes.ts';
import { daysUntilReturn, firstAnswerOf, isReturn, minutesBesideCards, rehearsalOf } from '../question-choice.ts';
import { templateStep } from '../rehearsals.ts';
import { lacksCore, type Progress, type Step } from '../types.ts';
import type { ChapterSchedule, EveningCapacity, EveningRoom } from './chapters.ts';
import { minutesForWizard } from './extras.ts';

/** For each chapter's slug, and each question's id after a `?`, the index of the last evening that deals it. */
type DealtOn = ReadonlyMap<string, number>;

/** `evenings` gives the indexes of the evenings that may have the step, the best first. */
export type ReservedStep = { readonly step: Step; readonly evenings: (dealt: DealtOn) => readonly number[] };

const never = Number.POSITIVE_INFINITY;

const taughtOn = (slugs: readonly string[], dealt: DealtOn): number =>
  Math.max(-1, ...slugs.map((slug) => dealt.get(slug) ?? never));

/** The most important first. The plan has `count` evenings, and `interview` is null unless it follows them. */
export function reservedSteps(progress: Progress, interview: string | null, count: number): readonly ReservedStep[] {
  const { chapters, extras, questions, startedOn, today, hasTemplate, lastMock } = progress;
  const all = Array.from({ length: count }, (_, at) => at);
  /** The evenings from `best` on. The one before that will do, if the interview leaves no other. */
  const from = (best: number): readonly number[] => [
    ...all.filter((at) => at >= best),
    ...all.filter((at) => at === best - 1 && interview !== null),
  ];

  // A plan of one week keeps every core only if it reserves no returns beyond those of the essential chapters.
  const isShort = interview !== null && daysBetween(startedOn, interview) <= week;
  const open = chapters
    .filter((chapter) => (isShort ? chapter.isEssential : chapter.isReserved))
    .flatMap((chapter) => questions.filter(({ id, said }) => id === chapter.question && !said?.isRepeated));
  // The learner has read the chapter, and put off its answer.
  const owed = open
    .filter(({ said, needs }) => said === null && needs.length === 0)
    .map((question): ReservedStep => ({ step: firstAnswerOf(question), evenings: () => all }));
  const returns = open.map((question): ReservedStep => {
    const saidOn = question.said && daysBetween(today.date, question.said.on);
    return {
      step: rehearsalOf(question),
      evenings: (dealt) => from((saidOn ?? dealt.get(`?${question.id}`) ?? never) + daysUntilReturn),
    };
  });

  const template = extras.find((extra) => extra.kind === 'template');
  const wizard = extras.find((extra) => extra.kind === 'wizard');
  /** The template and the wizard give away the answer to the template's question, so they follow its first answer. */
  function practice(step: Step, needs: readonly string[]): ReservedStep {
    const slugs = [...new Set(needs.map((key) => key.split('#')[0]!))];
    const answeredOn = (dealt: DealtOn): number => dealt.get(`?${template?.question}`) ?? -1;
    return { step, evenings: (dealt) => from(Math.max(answeredOn(dealt), taughtOn(slugs, dealt)) + 1) };
  }

  const essential = chapters.filter((one) => one.isEssential && lacksCore(one)).map(({ lesson }) => lesson);
  const mock: ReservedStep = {
    step: { kind: 'mock', minutes: mockMinutes },
    evenings: (dealt) => (taughtOn(essential, dealt) < count ? [count - 1] : []),
  };
  return [
    ...owed,
    ...returns,
    ...(interview !== null && lastMock !== addDays(interview, -1) ? [mock] : []),
    ...(template && !hasTemplate ? [practice(templateStep(template.question), template.needs)] : []),
    ...(wizard ? [practice({ kind: 'wizard', minutes: minutesForWizard }, wizard.needs)] : []),
  ];
}

const keyOf = (step: Step): string =>
  step.kind === 'lesson' ? step.slug : step.kind === 'answer' && !step.isRehearsal ? `?${step.question}` : step.kind;

function dealtOn({ evenings, left }: ChapterSchedule): Map<string, number> {
  const dealt = new Map(evenings.flatMap((steps, at) => steps.map((step) => [keyOf(step), at] as const)));
  for (const { lesson, passages, answer } of left) {
    if (passages.length > 0) dealt.set(lesson, never);
    if (answer) dealt.set(keyOf(answer), never);
  }
  return dealt;
}

/** Long returns take minutes from the cards, but never all of them. */
export const holds = ({ minutes, forCards }: Omit<EveningRoom, 'forMistakes'>, steps: readonly Step[]): boolean =>
  minutesBesideCards(steps) <= minutes - forCards && minutesOf(steps) <= minutes - Math.min(1, forCards);

export type FullSchedule = ChapterSchedule & { readonly placed: readonly ReservedStep[] };

/** Adds each reserved step to the best evening that still has room for it. */
function placeInOrder(
  schedule: ChapterSchedule,
  reserved: readonly ReservedStep[],
  rooms: EveningCapacity,
): FullSchedule {
  const dealt = dealtOn(schedule);
  const evenings = [...schedule.evenings];
  const placed = reserved.filter(({ step, evenings: possible }) => {
    // The chapters may include an owed answer already.
    if (!isReturn(step) && dealt.has(keyOf(step))) return dealt.get(keyOf(step)) !== never;
    const at = possible(dealt).find((at) => holds(rooms.evenings[at]!, [...evenings[at]!, step]));
    if (at === undefined) return false;
    evenings[at] = [...evenings[at]!, step];
    dealt.set(keyOf(step), at);
    return true;
  });
  return { evenings, left: schedule.left, placed };
}

/** Returns choose their evenings first, unless they all fit only in what the mock and the template leave. */
export function withReserved(
  schedule: ChapterSchedule,
  reserved: readonly ReservedStep[],
  rooms: EveningCapacity,
): FullSchedule {
  const byImportance = placeInOrder(schedule, reserved, rooms);
  if (byImportance.placed.length === reserved.length) return byImportance;
  const turnOf = ({ step }: ReservedStep): number => (step.kind === 'wizard' ? 2 : Number(isReturn(step)));
  const longFirst = reserved.toSorted((one, two) => turnOf(one) - turnOf(two));
  const other = placeInOrder(schedule, longFirst, rooms);
  const isEnough = reserved.every((one) => other.placed.includes(one) || one.step.kind === 'wizard');
  return isEnough && other.placed.length >= byImportance.placed.length ? other : byImportance;
}
