// The texts and links of an evening's steps.
import 'server-only';
import { cardsOf } from '#lib/cards/card.ts';
import type { Day } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import type { ShownEvening, ShownStep } from '#lib/plan/shown.ts';
import type { NamedLevel, Weakness } from '#lib/plan/types.ts';
import type { EveningNow, StepNow } from './evenings.ts';

const whyAgain: Readonly<Record<Weakness, string>> = {
  mistake: 'Your last answer had a mistake.',
  'few-points': 'Your last answer missed key points.',
};

/** For a lesson or tonight's part of it: before and after the step is done. */
const verbs = { begin: ['Begin', 'Began'], finish: ['Finish', 'Finished'], read: ['Read', 'Read'] } as const;

function shownStep({ step, state, done, cardsLeft, isGood }: StepNow, levels: readonly NamedLevel[]): ShownStep {
  const common = { state, done, minutes: step.minutes, until: null, isLearnt: false };
  const isDone = state === 'done';
  if (step.kind === 'cards') {
    const count = state === 'open' ? cardsLeft.length : step.cards.length;
    const title = isDone ? `Recalled ${cardsOf(count)}` : `Recall ${cardsOf(count)}`;
    return { ...common, kind: 'cards', id: '', title, name: 'Cards', about: '', href: '/review' };
  }
  if (step.kind === 'answer') {
    const question = questionById(step.question);
    return {
      ...common,
      kind: 'answer',
      id: step.question,
      title: isDone ? 'Answered aloud' : step.weakness ? 'Answer again' : 'Answer aloud',
      name: 'Answer aloud',
      about: question?.asks ?? '',
      href: question ? `/practice/${question.id}` : '/practice',
      isLearnt: isGood,
      ...(step.weakness ? { why: whyAgain[step.weakness] } : {}),
    };
  }
  if (step.kind === 'level') {
    const title = levels.find(({ id }) => id === step.level)?.title ?? 'a lock';
    const href = `/demos/break/${step.level}`;
    return { ...common, kind: 'level', id: step.level, title: `Break “${title}”`, name: title, about: '', href };
  }
  const lesson = lessonBySlug(step.slug);
  const title = lesson?.title ?? step.slug;
  const verb = verbs[step.until ? 'begin' : step.from ? 'finish' : 'read'][isDone ? 1 : 0];
  const href = `/lessons/${step.slug}${step.from ? `#${step.from}` : ''}`;
  return {
    ...common,
    kind: 'lesson',
    id: step.slug,
    title: `${verb} “${title}”`,
    name: title,
    about: lesson?.question ?? '',
    href,
    until: step.until,
    isLearnt: isDone && step.until === null,
  };
}

export function shownEvening(
  evening: Pick<EveningNow, 'date' | 'steps'>,
  day: Day,
  levels: readonly NamedLevel[],
): ShownEvening {
  return { date: evening.date, ends: day.end, steps: evening.steps.map((step) => shownStep(step, levels)) };
}
