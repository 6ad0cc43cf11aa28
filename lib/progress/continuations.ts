// What home offers a learner without a plan: their cards, reading, quiz and answer, with what they did last in front.
import { type Card, cardsOf } from '#lib/cards/card.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import type { NextCards } from '#lib/cards/review/next-cards.ts';
import { capitalised } from '#lib/plan/posts.ts';
import type { InterviewOutcome } from '#lib/plan/types.ts';
import { inWords, numberInWords } from '#lib/practice/interview/wording.ts';
import { quizAddress } from '#lib/quiz/address.ts';
import { type AnswerWork, type NextAnswer, needsAnswer, nextAnswerOf, nextAnswerTo, openHrefOf } from './next-steps.ts';
import type { ChapterRow } from './readiness.ts';

export type NextStep = { readonly action: string; readonly why: string; readonly href: string };

/** As a row it has the words of a `NextStep`. At the top of the page it has the others. */
export type Continuation = NextStep & {
  readonly kind: 'cards' | 'reading' | 'quiz' | 'answer' | 'plan';
  /** When the learner last did this. It is 0 for what they have not begun. */
  readonly at: number;
  readonly eyebrow: string;
  readonly title: string;
  readonly text?: string | undefined;
  readonly button: string;
  /** Whether each step of a begun round went well, and how many it has. */
  readonly round?: { readonly done: readonly (boolean | null)[]; readonly total: number } | undefined;
  readonly card?: Card | null;
};

/** The main one, and the rows. */
export type Continuations = readonly [Continuation, ...Continuation[]];

const maxRows = 3;

export type OpenCards = NextCards & {
  readonly openMistakes: number;
  readonly at: number;
  /** The lesson of the card that was graded last, unless that was an essential card or a mistake. */
  readonly lesson: string | undefined;
};

export type OpenReading = {
  readonly slug: string;
  /** Null for a page of the reference. */
  readonly number: number | null;
  readonly title: string;
  readonly question: string;
  readonly minutesLeft: number;
  readonly isBegun: boolean;
  /** The heading of the section that the reader is in. */
  readonly section: string | undefined;
  readonly at: number;
};

export type OpenQuiz = {
  readonly href: string;
  readonly title: string;
  readonly answered: number;
  readonly total: number;
  readonly at: number;
};

export type OpenWork = AnswerWork & {
  readonly cards: OpenCards;
  readonly reading: OpenReading | null;
  readonly quiz: OpenQuiz | null;
  readonly hasTakenQuiz: boolean;
  readonly questionById: (id: string) => { readonly title: string; readonly asks: string };
};

const downAndToGo = (done: number, left: number): string =>
  capitalised(`${numberInWords(done)} down, ${numberInWords(left)} to go`);

/** It names a number only if that is the number of open mistakes, which Progress shows. */
function whyCards({ left, mistakesFirst, openMistakes }: OpenCards): string {
  if (mistakesFirst === 0) return left === 1 ? 'It is due today' : 'They are due today';
  if (mistakesFirst < openMistakes) return 'Your earlier mistakes come first';
  return mistakesFirst === 1 ? 'Your mistake comes first' : `Your ${mistakesFirst} mistakes come first`;
}

const hasUnseen = ({ seen, aside, cards }: ChapterRow): boolean => seen + aside < cards;

/** The rest of the chapter whose cards were begun. A learner who has read nothing then gets the next chapter's. */
function furtherCards({ rows, cards: { at, lesson, unmet } }: OpenWork): Continuation | null {
  const begun = rows.find((row) => row.id === lesson && hasUnseen(row));
  const onlyReviews = at > 0 && unmet === 0 && rows.every(({ reading }) => reading === 'unread');
  const row = begun ?? (onlyReviews ? rows.find(hasUnseen) : undefined);
  if (!row) return null;
  const chapter = `chapter ${rows.indexOf(row) + 1}`;
  const step = { kind: 'cards', at, href: studyAddress({ lesson: row.id }) } as const;
  const words = { action: 'Review more cards', why: `From ${chapter}, “${row.title}”` };
  const top = begun
    ? { title: row.title, text: 'This chapter has more cards that you have not seen.', button: 'Continue its cards' }
    : {
        title: 'Today’s cards are done',
        text: `They come back before you forget them. If you want more, ${chapter} is “${row.title}”.`,
        button: `Review the cards of ${chapter}`,
      };
  return { ...step, ...words, ...top, eyebrow: begun ? `Cards of ${chapter}` : 'Cards' };
}

function essentialsToBegin({ unmet, first: card }: OpenCards): Continuation | null {
  if (unmet === 0) return null;
  const title = capitalised(inWords(unmet, 'essential card'));
  const words = { action: 'Start the cards', why: title, button: 'Start the cards' };
  return { kind: 'cards', at: 0, href: '/review', card, eyebrow: 'Cards', title, ...words };
}

function cardsToReview(work: OpenWork): Continuation | null {
  const { cards } = work;
  const { left, first: card, essentials, at } = cards;
  if (left === 0) return furtherCards(work) ?? essentialsToBegin(cards);
  const step = { kind: 'cards', at, card, href: '/review', action: `Review ${cardsOf(left)}` } as const;
  const why = whyCards(cards);
  if (!essentials?.grades.length) {
    const text = cards.mistakesFirst > 0 ? `${why}.` : undefined;
    return { ...step, why, text, eyebrow: 'Cards', title: `${cardsOf(left)} to review`, button: 'Review the cards' };
  }
  const { grades, total } = essentials;
  return {
    ...step,
    why: 'The essentials',
    eyebrow: 'Cards · The essentials',
    title: total > left ? downAndToGo(total - left, left) : `${cardsOf(left)} to review`,
    round: { done: grades.map((grade) => grade === 'knew'), total },
    button: 'Continue the cards',
  };
}

/** A longer heading would not fit a phone's button. */
const maxSectionLetters = 26;

function readingToDo({ reading }: OpenWork): Continuation | null {
  if (!reading) return null;
  const { slug, number, title, question, minutesLeft, isBegun, section, at } = reading;
  const where = `${number ? `Chapter ${number}` : 'Reference'} · ${minutesLeft} min${isBegun ? ' left' : ''}`;
  const goOn = section && section.length <= maxSectionLetters ? `Continue at “${section}”` : 'Continue reading';
  return {
    kind: 'reading',
    at,
    href: `/lessons/${slug}`,
    action: `${isBegun ? 'Finish' : 'Read'} “${title}”`,
    why: where,
    eyebrow: where,
    title,
    text: question,
    button: isBegun ? goOn : 'Start reading',
  };
}

function quizToTake({ quiz, hasTakenQuiz }: OpenWork): Continuation | null {
  if (!quiz) {
    const words = { action: 'Take the quiz', why: 'See what you know already', button: 'Take the quiz' };
    const top = { eyebrow: 'Quiz', title: 'See what you know' };
    return hasTakenQuiz ? null : { kind: 'quiz', at: 0, href: quizAddress(), ...words, ...top };
  }
  const { href, title, answered, total, at } = quiz;
  return {
    kind: 'quiz',
    at,
    href,
    action: 'Continue the quiz',
    why: `Question ${answered + 1} of ${total}`,
    eyebrow: `Quiz · ${title}`,
    title: downAndToGo(answered, total - answered),
    round: { done: Array.from({ length: answered }, () => null), total },
    button: 'Continue the quiz',
  };
}

export function answerActionOf({ help, href, answer }: NextAnswer): string {
  if (answer && href === openHrefOf(answer)) return 'Finish your answer';
  if (help === 'template') return 'Fill in the answer template';
  return answer?.last ? 'Answer it again' : 'Answer in your own words';
}

/** What the learner worked on last goes on, as long as there is something to do about it today. */
function answerToGive(work: OpenWork): Continuation | null {
  const [latest] = work.answers.toSorted((one, two) => two.at - one.at);
  const goesOn = latest && (openHrefOf(latest) || needsAnswer(latest) || latest.last?.gap);
  const next = goesOn ? nextAnswerTo(latest.question, latest) : nextAnswerOf(work);
  if (!next) return null;
  const { title, asks } = work.questionById(next.questionId);
  const action = answerActionOf(next);
  const gap = next.answer?.last?.gap;
  // A mock's prompt is vague on purpose.
  const isHidden = next.help === 'mock';
  return {
    kind: 'answer',
    at: goesOn ? latest.at : 0,
    href: next.href,
    action,
    why: isHidden ? 'A mock interview' : title,
    eyebrow: 'Practice',
    title: isHidden ? 'Your mock interview' : title,
    text: isHidden ? undefined : gap ? `Last time, you missed ${gap.topic}.` : `The interviewer asks: “${asks}”`,
    button: action,
  };
}

const mock: Continuation = {
  kind: 'answer',
  at: 0,
  href: '/practice/mock',
  action: 'Try a mock interview',
  why: 'On a question that you don’t know in advance',
  eyebrow: 'Practice',
  title: 'A mock interview',
  text: 'You get a vague prompt. Ask for the facts, then give your design.',
  button: 'Start the mock',
};

/** One of each kind at most. The first is what the learner did last, and the others keep their usual order. */
export function continuationsOf(work: OpenWork): Continuations {
  const usual = [cardsToReview(work), readingToDo(work), quizToTake(work), answerToGive(work) ?? mock];
  const all = usual.filter((one) => one !== null);
  const main = all.reduce((latest, one) => (one.at > latest.at ? one : latest));
  return [main, ...all.filter((one) => one !== main)];
}

const replies: Readonly<Record<InterviewOutcome, string>> = {
  well: 'Well done. ',
  unsure: 'The waiting is the hard part. ',
  badly: 'One interview is not the last. ',
};

/** The end of a plan leads, until the learner takes something up again. */
export function afterPlan(open: Continuations, outcome: InterviewOutcome | null, stoppedAt: number): Continuations {
  if (open[0].at > stoppedAt) return open;
  const words = { action: 'Plan another interview', why: 'Your progress is kept', button: 'Plan another interview' };
  const kept = open.some(({ href }) => href === '/review') ? 'Your' : 'No cards are due, and your';
  const text = `${outcome ? replies[outcome] : ''}${kept} progress is kept.`;
  const top = { eyebrow: 'Your plan', title: 'Your plan has ended', text };
  return [{ kind: 'plan', at: stoppedAt, href: '/plan', ...words, ...top }, ...open.slice(0, maxRows)];
}
