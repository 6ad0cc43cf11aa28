// The evenings until the interview, drawn as the posts of a fence: the height of each part, and what the evening is
// for.
import { daysBetween } from '#lib/day.ts';
import type { Plan, Step } from './types.ts';

export type Post = {
  readonly date: string;
  /** Minutes of each part. */
  readonly cards: number;
  readonly lesson: number;
  readonly answer: number;
  /** `“Redlock”` and `“Charge an order once” aloud`; empty when it is all cards. */
  readonly parts: readonly string[];
};

/** Titles of lessons and practice questions, by their ids. */
export type Names = Readonly<Record<string, string>>;

const minutesOf = (steps: readonly Step[], ...kinds: readonly Step['kind'][]) =>
  steps.filter(({ kind }) => kinds.includes(kind)).reduce((sum, { minutes }) => sum + minutes, 0);

/** What an evening is for, as a list. */
export const purposeOf = ({ parts }: Post): string => (parts.length > 0 ? parts.join(', ') : 'cards');

function partsOf(names: Names, lessons: readonly string[], questions: readonly string[]): readonly string[] {
  return [...lessons.map((id) => `“${names[id] ?? id}”`), ...questions.map((id) => `“${names[id] ?? id}” aloud`)];
}

/** Tonight's post first, then one for each evening before the interview. */
export function postsOf({ tonight, later }: Plan, today: string, names: Names): readonly Post[] {
  const lessons = tonight.flatMap((step) => (step.kind === 'lesson' ? [step.slug] : []));
  const questions = tonight.flatMap((step) => (step.kind === 'answer' ? [step.question] : []));
  const first: Post = {
    date: today,
    cards: minutesOf(tonight, 'cards'),
    lesson: minutesOf(tonight, 'lesson'),
    answer: minutesOf(tonight, 'answer', 'level'),
    parts: partsOf(names, lessons, questions),
  };
  return [
    first,
    ...later.map(({ date, cards, lesson, answer, ...rest }) => ({
      ...{ date, cards, lesson, answer },
      parts: partsOf(names, rest.lessons, rest.questions),
    })),
  ];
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
      ...{ cards: sum(week, 'cards'), lesson: sum(week, 'lesson'), answer: sum(week, 'answer') },
      parts: parts.length > maxNamed ? [...parts.slice(0, maxNamed), 'and more'] : parts,
    };
  });
  return { drawn, areWeeks: true };
}

/** For screen readers: `13 evenings: 3 with a lesson, 10 with answers and cards.` */
export function postsInWords(posts: readonly Post[]): string {
  const lessons = posts.filter(({ lesson }) => lesson > 0).length;
  const parts = [
    ...(lessons > 0 ? [`${lessons} with a lesson`] : []),
    ...(lessons < posts.length ? [`${posts.length - lessons} with answers and cards`] : []),
  ];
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
