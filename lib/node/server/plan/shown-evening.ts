// The texts and links of an evening's steps.
import 'server-only';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { breakPuzzleById } from '#content/puzzles/index.ts';
import { cardsOf } from '#lib/cards/card.ts';
import type { Day } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { slugNow } from '#lib/node/course/moved.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import type { EveningNow, StepNow } from '#lib/plan/evening-now.ts';
import { minutesForFirstPage } from '#lib/plan/sheet-minutes.ts';
import type { ShownEvening, ShownStep } from '#lib/plan/shown.ts';
import { cardsIn, closingQuiz, intro, type Step, summary, type Weakness } from '#lib/plan/types.ts';
import { puzzleListHref } from '#lib/puzzles/listed.ts';
import { retryAddress, usualRound } from '#lib/quiz/address.ts';
import { seedOf } from '#lib/quiz/history.ts';
import { tasksOf } from './task.ts';

const whyAgain: Readonly<Record<Weakness, string>> = {
  mistake: 'Your last answer had a mistake.',
  'few-points': 'Your last answer left much out.',
};

type Words = Pick<ShownStep, 'id' | 'title' | 'name' | 'about' | 'href'> & Partial<ShownStep>;

/** The steps that have one page, and no id. */
const pages = {
  wizard: {
    name: 'Wizard',
    href: '/wizard',
    title: 'Walk the wizard',
    about: 'Find the right tool for a system you know.',
  },
  mock: { name: 'Mock interview', href: '/practice/mock', title: 'Mock interview', about: 'Ask first, then design.' },
  sheet: { name: 'Cheat sheet', href: '/cheat-sheet', title: 'Read your cheat sheet', about: '' },
  break: { name: 'Break', href: '/plan/break', title: 'Take a break', about: '' },
} as const;

const misses = {
  id: '',
  name: 'Your misses',
  about: 'All that you get wrong tonight, once more.',
  href: '/review?misses',
};

function lessonWords({ slug, passages }: Extract<Step, { kind: 'lesson' }>, isDone: boolean): Words {
  const lesson = lessonBySlug(slugNow(slug));
  const name = lesson?.title ?? slug;
  const page = { id: slug, name, href: `/lessons/${slug}`, passages };
  // A sitting deals the summary of a chapter that it has no time for, with at most a few sections.
  if (!passages.includes(intro) && passages.includes(summary) && !passages.includes(closingQuiz))
    return { ...page, title: `Read “${name}” in short`, about: lesson?.question ?? '' };
  // It may also skip the opening, and begin at the first section.
  const isFirst = [intro, lesson?.passages[1]?.anchor].some((anchor) => anchor && passages.includes(anchor));
  const about = isFirst ? lesson?.question : lesson?.headings.find(({ anchor }) => passages.includes(anchor))?.text;
  return { ...page, title: `${isFirst || isDone ? 'Read' : 'Continue'} “${name}”`, about: about ?? '' };
}

/** A step is also done when its cards were missed or its bug was not found, so its title claims no success. */
function wordsOf({ step, state, cardsLeft, widened }: StepNow, date: string): Words {
  const isDone = state === 'done';
  switch (step.kind) {
    case 'cards': {
      if (step.isMisses && isDone && widened && cardsIn([widened]).length === 0)
        return { ...misses, title: 'No misses to go over' };
      if (step.isMisses) return { ...misses, title: `${isDone ? 'Went' : 'Go'} over your misses` };
      const count = cardsOf(state === 'open' ? cardsLeft.length : step.cards.length);
      const verb = isDone ? 'Went over' : step.areNew ? 'Learn' : 'Recall';
      return {
        id: '',
        title: `${verb} ${count}`,
        name: 'Cards',
        about: '',
        href: '/review',
      };
    }
    case 'answer': {
      const question = questionById(step.question);
      return {
        id: step.question,
        title: isDone
          ? 'Practised the answer'
          : step.weakness || (step.isRehearsal && !step.isFirst)
            ? 'Answer again'
            : 'Answer aloud',
        name: 'Answer aloud',
        about: question?.asks ?? '',
        href: question ? `/practice/${question.id}` : '/practice',
        ...(step.weakness && { why: whyAgain[step.weakness] }),
        ...(step.isRehearsal && { isRehearsal: true }),
      };
    }
    case 'template':
      return {
        id: step.question,
        title: `${isDone ? 'Built' : 'Build'} your answer`,
        name: 'Template',
        about: questionById(step.question)?.asks ?? '',
        href: `/practice/${step.question}/build`,
      };
    case 'quiz':
      return {
        id: '',
        title: `${isDone ? 'Took' : 'Take'} a quiz`,
        name: 'Quiz',
        about: 'On the chapters of this sitting.',
        // With an id of its own, every device opens the same round, and at its end the result.
        href: retryAddress({ ...usualRound, seed: 1 }, step.questions, `${date}-${seedOf(step.questions.join())}`),
      };
    case 'puzzle': {
      const name = breakPuzzleById(step.puzzle)?.title ?? 'a lock';
      return {
        id: step.puzzle,
        title: `${isDone ? 'Broke' : 'Break'} “${name}”`,
        name,
        about: '',
        href: `/demos/break/${step.puzzle}`,
      };
    }
    case 'exercise': {
      const exercise = exerciseById(step.exercise);
      return {
        id: step.exercise,
        title: `${isDone ? 'Looked for' : 'Find'} the bug`,
        name: 'Find the bug',
        about: exercise?.title ?? '',
        href: exercise ? `/practice/code/${exercise.id}` : puzzleListHref,
      };
    }
    case 'lesson':
      return lessonWords(step, isDone);
    case 'sheet':
      return {
        id: '',
        ...pages.sheet,
        ...(step.minutes <= minutesForFirstPage && { about: 'Its first page is enough.' }),
      };
    default:
      return { id: '', ...pages[step.kind] };
  }
}

export function shownEvening({ date, steps }: Pick<EveningNow, 'date' | 'steps'>, day: Day): ShownEvening {
  const tasks = tasksOf(steps.map(({ step }) => step));
  const shown = steps.map((now, at): ShownStep => {
    const { step, state, done, from, until = null } = now;
    const words = wordsOf(now, date);
    const href = from ? `${words.href}#${from}` : words.href;
    const kind = step.kind === 'puzzle' ? 'level' : step.kind;
    return { task: tasks[at], kind, state, done, minutes: (now.widened ?? step).minutes, until, ...words, href };
  });
  return { date, ends: day.end, steps: shown };
}
