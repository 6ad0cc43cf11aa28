// How ready a learner is for the interview. For each topic: what they recalled, answered and said, the share that they
// will probably know on the day, and the one thing to do next.
import { cardsOf, type Depth } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { minutesFor } from '#lib/cards/schedule/effort.ts';
import { type Memory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { type Day, dateAt, daysBetween, type LocalDay } from '#lib/day.ts';

/** Length of time, or a point in time since 1970, in real milliseconds. */
type Ms = number;

type TopicCard = {
  readonly id: string;
  readonly lesson: string;
  readonly depth: Depth;
  /** Not on the path: counts only after the learner has graded it. */
  readonly extra?: boolean | undefined;
};

type TopicQuestion = {
  readonly id: string;
  readonly points: number;
  readonly minutes: number;
  /** Not on the path: counts only after the learner has answered it. */
  readonly extra?: boolean | undefined;
};

/** A topic of the interview with everything that the course has on it. */
export type TopicParts = {
  readonly id: string;
  readonly title: string;
  /** The name as it appears inside a sentence. */
  readonly inText: string;
  readonly cards: readonly TopicCard[];
  readonly quizzes: readonly { readonly id: string; readonly depth: Depth }[];
  readonly questions: readonly TopicQuestion[];
};

type PathLesson = { readonly slug: string; readonly title: string; readonly minutes: number };

export type Course = { readonly topics: readonly TopicParts[]; readonly lessons: readonly PathLesson[] };

/** The learner's progress, by the permanent ids of the course. */
export type Done = {
  readonly cards: ReadonlyMap<string, CardDone>;
  /** The newest answer to each quiz question. */
  readonly answers: ReadonlyMap<string, { readonly correct: boolean; readonly at: Ms }>;
  /** For each practice question the attempt that counts, with the number of points it had. */
  readonly said: ReadonlyMap<string, { readonly points: number; readonly at: Ms }>;
  readonly read: ReadonlySet<string>;
  /** Cards that are due now. */
  readonly due: number;
  /** Whether a plan has chosen them for tonight; then they come before more reading. */
  readonly planned?: boolean | undefined;
};

export type CardDone = {
  readonly memory: Memory;
  /** Whether the learner knew it at the last review. */
  readonly knew: boolean;
  /** Set aside: not counted anywhere. */
  readonly aside: boolean;
};

export type Count = {
  readonly count: number;
  readonly of: number;
  /** Days since the learner last worked on the topic; null before the first time. */
  readonly age: number | null;
};

export type TopicRow = {
  readonly id: string;
  readonly title: string;
  readonly recalled: Count;
  readonly answered: Count;
  readonly said: Count;
  /** Cards that were graded at least once. */
  readonly seen: number;
  /** The share of its cards that the learner will probably know at the given time, from 0 to 1. */
  readonly expected: number;
};

export type Suggestion = {
  /** The text after “Next:”. */
  readonly what: string;
  readonly why: string;
  /** The label of its button. */
  readonly action: string;
  readonly minutes: number;
  readonly href: string;
};

export type Readiness = {
  readonly rows: readonly TopicRow[];
  /** Over all cards of all topics. Each counts the same, and one that was never seen counts 0. */
  readonly expected: number;
  readonly seen: number;
  readonly cards: number;
  readonly next: Suggestion | null;
};

const dayMs = 86_400_000;
const fromStartToMorning = 5 * 3_600_000;

/** Nine in the morning on the day of the interview; null without a date and after it. */
export function interviewMorning(interview: string | null, day: Day, now: Ms): Ms | null {
  if (interview === null || interview < day.date) return null;
  return Math.max(now, day.start + daysBetween(day.date, interview) * dayMs + fromStartToMorning);
}

export function ageInDays(at: Ms, today: LocalDay): number {
  return Math.max(0, daysBetween(dateAt(at, today.zone), today.date));
}

/**
 * The probability that the learner knows a card at a time. Right after a grade the schedule says nearly 1, even after
 * Again, since the learner has just read the answer. That is wrong for the same day, so a card that was not known
 * counts 0 until the next day.
 */
function chance(done: CardDone | undefined, when: Ms): number {
  if (!done) return 0;
  const { memory, knew } = done;
  if (!knew && when - (memory.lastReview ?? when) < dayMs / 2) return 0;
  return retrievability(memory, when);
}

const isSeen = (done: CardDone | undefined): done is CardDone => done !== undefined && done.memory.reps > 0;

function counted(list: readonly { readonly points: number; readonly at: Ms }[], of: number, day: LocalDay): Count {
  const newest = list.length === 0 ? null : Math.max(...list.map(({ at }) => at));
  return {
    count: list.reduce((sum, { points }) => sum + points, 0),
    of,
    age: newest === null ? null : ageInDays(newest, day),
  };
}

/** The cards and questions at this level, without cards set aside. */
function atLevel({ topics, lessons }: Course, level: Depth, done: Done): Course {
  const isMeant = ({ depth }: { readonly depth: Depth }) => !isBeyond(depth, level);
  const counts = ({ id, extra = false }: TopicCard) =>
    !done.cards.get(id)?.aside && (!extra || isSeen(done.cards.get(id)));
  return {
    lessons,
    topics: topics.map((topic) => ({
      ...topic,
      cards: topic.cards.filter((card) => isMeant(card) && counts(card)),
      quizzes: topic.quizzes.filter(isMeant),
      questions: topic.questions.filter(({ id, extra }) => !extra || done.said.has(id)),
    })),
  };
}

/** The readiness for each topic, and the next thing to do. `when` is the time for which recall is predicted. */
export function readiness(
  whole: Course,
  done: Done,
  { level, day, when }: { readonly level: Depth; readonly day: LocalDay; readonly when: Ms },
): Readiness {
  const course = atLevel(whole, level, done);
  const all = course.topics.flatMap(({ cards }) => cards);
  const expected = (cards: TopicParts['cards']) =>
    cards.reduce((sum, { id }) => sum + chance(done.cards.get(id), when), 0) / Math.max(1, cards.length);
  const seenOf = (cards: TopicParts['cards']) => cards.flatMap(({ id }) => done.cards.get(id) ?? []).filter(isSeen);
  const rows = course.topics.map(({ id, title, cards, quizzes, questions }): TopicRow => {
    const seen = seenOf(cards);
    const recalled = seen.map(({ knew, memory }) => ({ points: knew ? 1 : 0, at: memory.lastReview ?? 0 }));
    const answers = quizzes.flatMap((quiz) => done.answers.get(quiz.id) ?? []);
    const answered = answers.map(({ correct, at }) => ({ points: correct ? 1 : 0, at }));
    const said = questions.flatMap((question) => done.said.get(question.id) ?? []);
    const points = questions.reduce((sum, question) => sum + question.points, 0);
    return {
      id,
      title,
      recalled: counted(recalled, cards.length, day),
      answered: counted(answered, quizzes.length, day),
      said: counted(said, points, day),
      seen: seen.length,
      expected: expected(cards),
    };
  });
  return { rows, expected: expected(all), seen: seenOf(all).length, cards: all.length, next: nextStep(course, done) };
}

/** From this many cards on, a review comes before more reading. */
const manyDue = 10;

/**
 * The one thing that helps most: first answer aloud what is known but was never said, then review fading cards, then
 * read on, then correct mistakes. Among topics, the one that interviews ask more often comes first.
 */
function nextStep({ topics, lessons }: Course, done: Done): Suggestion | null {
  const isSaid = ({ id }: { readonly id: string }) => done.said.has(id);
  const knows = ({ cards }: TopicParts) =>
    cards.filter(({ id }) => done.cards.get(id)?.knew).length * 2 >= cards.length;
  const unsaid = topics.filter(({ questions }) => questions.length > 0 && !questions.some(isSaid));
  const known = unsaid.find(knows);
  // A learner who has read but never reviewed sees first how a review works.
  const enoughDue = !done.planned && [...done.cards.values()].some(isSeen) ? manyDue : 1;
  return (
    (known && sayFirst(known, 'You know the cards but have not answered aloud yet.')) ??
    (done.due >= enoughDue ? review(done) : null) ??
    readOn(topics, lessons, done) ??
    answerAgain(topics, done) ??
    sayWhatWasLeftOut(topics, done) ??
    (done.due > 0 ? review(done) : null) ??
    (unsaid[0] && sayFirst(unsaid[0], 'You have not answered aloud yet.')) ??
    sayOldest(topics, done)
  );
}

function sayFirst({ inText, questions }: TopicParts, why: string): Suggestion | null {
  const question = questions[0];
  return question ? say(question, `answer a question on ${inText} aloud`, why) : null;
}

function say({ id, minutes }: TopicQuestion, what: string, why: string): Suggestion {
  return { what, why, action: 'Answer aloud', minutes, href: `/practice/${id}` };
}

function review({ due, planned = false }: Done): Suggestion {
  const why = planned ? 'This review is in tonight’s plan.' : due === 1 ? 'It is due today.' : 'They are due today.';
  return { what: `review ${cardsOf(due)}`, why, action: 'Review', minutes: minutesFor(due), href: '/review' };
}

function readOn(topics: readonly TopicParts[], lessons: readonly PathLesson[], done: Done): Suggestion | null {
  for (const { slug, title, minutes } of lessons) {
    if (done.read.has(slug)) continue;
    const fresh = topics.map(({ inText, cards }) => ({
      inText,
      count: cards.filter(({ id, lesson }) => lesson === slug && !isSeen(done.cards.get(id))).length,
    }));
    const count = fresh.reduce((sum, topic) => sum + topic.count, 0);
    if (count === 0) continue;
    const most = fresh.find((topic) => topic.count * 2 > count);
    const about = most ? `${most.count === count ? '' : ', most'} on ${most.inText}` : '';
    const why = `It has ${count} new ${count === 1 ? 'card' : 'cards'}${about}.`;
    return { what: `read “${title}”`, why, action: 'Read', minutes, href: `/lessons/${slug}` };
  }
  return null;
}

/** A single wrong answer may be a slip. */
const manyWrong = 2;
const maxAtOnce = 5;
const secondsPerAnswer = 45;

function answerAgain(topics: readonly TopicParts[], done: Done): Suggestion | null {
  const wrong = topics.map(({ inText, quizzes }) => ({
    inText,
    ids: quizzes.flatMap(({ id }) => (done.answers.get(id)?.correct === false ? [id] : [])),
  }));
  const worst = wrong.toSorted((one, two) => two.ids.length - one.ids.length)[0];
  if (!worst || worst.ids.length < manyWrong) return null;
  const { inText } = worst;
  const ids = worst.ids.slice(0, maxAtOnce);
  return {
    what: `answer ${ids.length} quiz questions on ${inText} again`,
    why: 'You got them wrong last time.',
    action: 'Answer again',
    minutes: Math.ceil((ids.length * secondsPerAnswer) / 60),
    href: `/quiz?n=${ids.length}&only=${ids.join('.')}`,
  };
}

const saidOf = (topics: readonly TopicParts[], done: Done) =>
  topics.flatMap(({ inText, questions }) =>
    questions.flatMap((question) => {
      const said = done.said.get(question.id);
      return said ? [{ inText, question, at: said.at, missing: question.points - said.points }] : [];
    }),
  );

/** A single missing point may be a slip. */
const manyLeftOut = 2;

function sayWhatWasLeftOut(topics: readonly TopicParts[], done: Done): Suggestion | null {
  const worst = saidOf(topics, done).toSorted((one, two) => two.missing - one.missing)[0];
  if (!worst || worst.missing < manyLeftOut) return null;
  const { question, missing, inText } = worst;
  return say(
    question,
    `answer the question on ${inText} again`,
    `You left out ${missing} of ${question.points} points.`,
  );
}

function sayOldest(topics: readonly TopicParts[], done: Done): Suggestion | null {
  const oldest = saidOf(topics, done).toSorted((one, two) => one.at - two.at)[0];
  if (!oldest) return null;
  return say(
    oldest.question,
    `answer the question on ${oldest.inText} again`,
    'You have practised all the others more recently.',
  );
}
