// The evenings until the interview, drawn as the posts of a fence: the height of each part, and what the evening is
// for.
import { cardsOf } from '#lib/cards/card.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { listInWords } from '#lib/in-words.ts';
import { type Cuts, type Evening, hasAllChapters, hasCuts, type Plan, type PlanSettings, type Step } from './types.ts';

export type Post = {
  readonly date: string;
  /** Minutes of each part. */
  readonly cards: number;
  readonly lesson: number;
  readonly answer: number;
  /** `“Redlock”` and `“Charge an order once” aloud`; empty when it is all cards. */
  readonly parts: readonly string[];
  readonly state: 'done' | 'missed' | 'coming';
};

/** Titles of lessons and practice questions, by their ids. */
export type Names = Readonly<Record<string, string>>;

const minutesOf = (steps: readonly Step[], ...kinds: readonly Step['kind'][]) =>
  steps.filter(({ kind }) => kinds.includes(kind)).reduce((sum, { minutes }) => sum + minutes, 0);

/** What an evening is for, as a list. */
export const purposeOf = ({ parts }: Post): string => (parts.length > 0 ? parts.join(', ') : 'cards');

/** The ids of the lessons and questions of these steps. */
export const topicsOf = (steps: readonly Step[]): readonly string[] => [
  ...new Set(
    steps.flatMap((step) => (step.kind === 'lesson' ? step.slug : step.kind === 'answer' ? step.question : [])),
  ),
];

const plainWords = {
  puzzle: 'break a lock',
  exercise: 'find the bug',
  template: 'the answer template',
  quiz: 'a quiz',
  break: 'a break',
  wizard: 'the wizard',
  mock: 'a mock interview',
  sheet: 'the cheat sheet',
};

export function stepInWords(step: Step, names: Names): string {
  if (step.kind === 'cards' && step.isMisses) return 'your misses';
  if (step.kind === 'cards') return step.areNew ? `learn ${cardsOf(step.cards.length)}` : 'recall cards';
  if (step.kind === 'lesson') return `“${names[step.slug] ?? step.slug}”`;
  if (step.kind !== 'answer') return plainWords[step.kind];
  return `“${names[step.question] ?? step.question}” ${step.isRehearsal && !step.isFirst ? 'again' : 'aloud'}`;
}

export function postOf({ date, steps }: Evening, names: Names, isDone = false): Post {
  return {
    date,
    state: isDone ? 'done' : 'coming',
    cards: minutesOf(steps, 'cards'),
    lesson: minutesOf(steps, 'lesson', 'wizard', 'sheet'),
    answer: minutesOf(steps, 'answer', 'template', 'quiz', 'puzzle', 'exercise', 'mock'),
    parts: steps.flatMap((step) => (step.kind === 'cards' ? [] : stepInWords(step, names))),
  };
}

/** The finished evenings, tonight, and each evening before the interview. */
export function postsOf(
  { tonight, later }: Plan,
  today: string,
  names: Names,
  finished: readonly Evening[] = [],
): readonly Post[] {
  return [
    ...finished.map((evening) => postOf(evening, names, true)),
    ...[{ date: today, steps: tonight }, ...later].map((evening) => postOf(evening, names)),
  ];
}

/** A post for each evening from the plan's first day to the interview, so the total stays when evenings are missed. */
export function fenceOf(posts: readonly Post[], startedOn: string, interview: string): readonly Post[] {
  const byDate = new Map(posts.map((post) => [post.date, post]));
  return Array.from({ length: daysBetween(startedOn, interview) }, (_, at): Post => {
    const date = addDays(startedOn, at);
    return byDate.get(date) ?? { date, state: 'missed', cards: 0, lesson: 0, answer: 0, parts: [] };
  });
}

/** `5 of 12 evenings done`. After a missed evening that total is out of reach: `5 evenings done, 6 to go`. */
export function doneInWords(done: number, left: number, startedOn: string, interview: string): string {
  const all = daysBetween(startedOn, interview);
  if (left === 0) return `${eveningsOf(done)} done`;
  if (all > 1 && done + left >= all) return `${done} of ${eveningsOf(all)} done`;
  return done > 0 ? `${eveningsOf(done)} done, ${left} to go` : `${eveningsOf(left)} to go`;
}

export type Break = {
  /** The lesson or question of the first missed evening, if tonight has it. */
  readonly moved: string | null;
  /** Ids of the lessons and questions that the plan had before the break and has no longer. */
  readonly dropped: readonly string[];
};

const counted = ({ length }: readonly string[], noun: string): string =>
  length === 1 ? `One ${noun} is` : `${length} ${noun}s are`;

/** The worst thing that a plan cuts. It says nothing of exercises and puzzles, which only get spare time. */
export function fitInWords(cuts: Cuts): string {
  const { lessons, shortened, questions } = cuts;
  if (lessons.length > 0) return `${counted(lessons, 'chapter')} left out.`;
  if (shortened.length > 0) return `${counted(shortened, 'chapter')} shortened.`;
  if (questions.length > 0) return `${counted(questions, 'question')} left out.`;
  return hasCuts(cuts) ? 'There is time for every chapter.' : 'All chapters and questions fit.';
}

/** A sitting leaves out most chapters by design, and reads others in part, so it has no list of cuts. */
export const sittingInWords = 'One sitting has what interviewers ask most, and leaves out the rest.';

/** `“Sagas”, “Redis” and 3 more`. A list of up to `max` titles is whole. */
export function titlesInWords(ids: readonly string[], names: Names, max: number): string {
  const titles = ids.map((id) => `“${names[id] ?? id}”`);
  return listInWords(titles.length > max ? [...titles.slice(0, max - 1), `${titles.length - max + 1} more`] : titles);
}

/** What the interview's morning has before the cheat sheet. `lessons` are those that it still teaches. */
export const morningInWords = (lessons: readonly string[], names: Names): string =>
  lessons.length > 0 ? `some cards, the main ideas of ${titlesInWords(lessons, names, 3)},` : 'some cards';

/** `the wizard and a mock interview`. */
export const practiceInWords = ({ practice }: Cuts): string => listInWords(practice.map((kind) => plainWords[kind]));

export function breakInWords({ moved, dropped }: Break, cuts: Cuts, names: Names): string {
  const isWhole = hasAllChapters(cuts);
  const once = isWhole && cuts.askedOnce.length > 0 ? ` ${counted(cuts.askedOnce, 'question')} asked only once.` : '';
  const out = dropped.length > 0 && isWhole ? `${titlesInWords(dropped, names, 2)} dropped out.` : fitInWords(cuts);
  return `Welcome back. ${moved ? `“${names[moved] ?? moved}” moved to tonight. ` : ''}${out}${once}`;
}

/** With more evenings than this, each post is a week, since the posts would be too thin to see. */
const maxPosts = 90;
const maxNamed = 3;

export function drawnPosts(posts: readonly Post[]): { readonly drawn: readonly Post[]; readonly areWeeks: boolean } {
  if (posts.length <= maxPosts) return { drawn: posts, areWeeks: false };
  const sum = (week: readonly Post[], kind: 'cards' | 'lesson' | 'answer') =>
    week.reduce((minutes, post) => minutes + post[kind], 0);
  const weeks = Array.from({ length: Math.ceil(posts.length / 7) }, (_, at) => posts.slice(at * 7, at * 7 + 7));
  const drawn = weeks.map((week): Post => {
    const parts = [...new Set(week.flatMap((post) => post.parts))];
    return {
      date: week[0]!.date,
      state: (['coming', 'done'] as const).find((state) => week.some((post) => post.state === state)) ?? 'missed',
      cards: sum(week, 'cards'),
      lesson: sum(week, 'lesson'),
      answer: sum(week, 'answer'),
      parts: parts.length > maxNamed ? [...parts.slice(0, maxNamed), 'and more'] : parts,
    };
  });
  return { drawn, areWeeks: true };
}

/** For screen readers: `12 evenings: 4 done, 1 missed, 5 with reading, 2 with answers and cards.` */
export function postsInWords(posts: readonly Post[]): string {
  const kinds = posts.map(({ state, lesson }) =>
    state !== 'coming' ? state : lesson > 0 ? 'with reading' : 'with answers and cards',
  );
  const parts = [...new Set(kinds)].map((kind) => `${kinds.filter((one) => one === kind).length} ${kind}`);
  return `${eveningsOf(posts.length)}: ${parts.join(', ')}.`;
}

export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const eveningsOf = (count: number): string => (count === 1 ? '1 evening' : `${count} evenings`);

const format = new Intl.DateTimeFormat('en-GB', { weekday: 'short', day: 'numeric', month: 'short', timeZone: 'UTC' });

/** `Mon 19 Oct`. */
export const shortDate = (date: string): string => format.format(Date.parse(date)).replace(',', '');

/** `13 days`. */
export function daysLeft(today: string, interview: string): string {
  const days = daysBetween(today, interview);
  return days === 1 ? '1 day' : `${days} days`;
}

export const settingsInWords = ({ interview, minutes, level }: PlanSettings): string =>
  `${interview ? shortDate(interview) : 'No date yet'}, ${minutes} minutes per evening, ${level} level.`;
