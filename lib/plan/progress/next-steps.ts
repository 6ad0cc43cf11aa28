// What a learner without a plan can continue: their cards, a chapter and an answer, the most pressing first.
import { cardsOf } from '#lib/cards/card.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import type { Answer, ChapterRow } from './readiness.ts';

export type NextStep = { readonly action: string; readonly why: string; readonly href: string };

export type AnswerStep = NextStep & { readonly questionId: string };

export type NextChapter = {
  readonly number: number;
  readonly title: string;
  readonly question: string;
  readonly href: string;
  readonly isBegun: boolean;
  readonly minutesLeft: number;
};

export type OpenWork = {
  /** The cards that a review asks now. */
  readonly due: number;
  /** How many of those are open mistakes. */
  readonly mistakes: number;
  /** All open mistakes, also those that were asked today and wait for tomorrow. */
  readonly allMistakes: number;
  readonly rows: readonly ChapterRow[];
  readonly answers: readonly Answer[];
  /** The lessons in which the learner has a place, the latest first. */
  readonly places: readonly string[];
  /** The lessons that were read, the latest last. */
  readonly read: readonly string[];
};

/** For a learner who has nothing to continue. */
export const mockStep: NextStep = {
  action: 'Try a mock interview',
  why: 'You have read every chapter, and no card is due.',
  href: '/practice/mock',
};

/** For a learner who studies cards and has read nothing. */
function drillStep(rows: readonly ChapterRow[]): NextStep | null {
  const onlyDrills = rows.some(({ seen }) => seen > 0) && rows.every(({ reading }) => reading === 'unread');
  const row = rows.find(({ seen, aside, cards }) => seen + aside < cards);
  if (!onlyDrills || !row) return null;
  return {
    action: `Drill “${row.title}”`,
    why: `It has ${cardsOf(row.cards - row.aside - row.seen)} that you have not studied.`,
    href: studyAddress({ lesson: row.id }),
  };
}

function mistakesWords({ mistakes, allMistakes }: OpenWork): string {
  if (allMistakes > mistakes) return `You begin with ${mistakes} of your ${allMistakes} open mistakes.`;
  return mistakes === 1 ? 'Your mistake comes first.' : `Your ${mistakes} mistakes come first.`;
}

function cardsStep(work: OpenWork): NextStep | null {
  const { due, mistakes, rows } = work;
  if (due === 0) return drillStep(rows);
  const whyDue = due === 1 ? 'It is due today.' : 'They are due today.';
  return { action: `Review ${cardsOf(due)}`, why: mistakes > 0 ? mistakesWords(work) : whyDue, href: '/review' };
}

function chapterStep(row: ChapterRow, rows: readonly ChapterRow[]): NextStep {
  return {
    action: `${row.reading === 'unread' ? 'Read' : 'Finish'} “${row.title}”`,
    why: `Chapter ${rows.indexOf(row) + 1} of ${rows.length}.`,
    href: `/lessons/${row.id}`,
  };
}

function unfinishedStep(answers: readonly Answer[]): AnswerStep | null {
  const begun = answers.flatMap(({ question, unfinished }) => (unfinished ? { ...unfinished, ...question } : []));
  const [latest] = begun.sort((one, two) => two.at - one.at);
  return latest
    ? { action: 'Finish your answer', why: `${latest.title}.`, href: latest.href, questionId: latest.id }
    : null;
}

/** After an answer in own words today, only a later day can make the question ready. */
const needsAnswer = (answer: Answer | null): boolean => !answer?.last || !(answer.state === 'ready' || answer.isToday);

/** The weakest question of the chapters that were read. One without an answer has no points. */
function answerStep(rows: readonly ChapterRow[]): AnswerStep | null {
  const shareOf = ({ answer }: ChapterRow): number => (answer?.last?.hasFlaw ? -1 : (answer?.last?.share ?? 0));
  const [row] = rows
    .filter(({ question, reading, answer }) => question && (reading === 'whole' || answer) && needsAnswer(answer))
    .sort((one, two) => shareOf(one) - shareOf(two));
  if (!row?.question) return null;
  const { question, answer } = row;
  const whyAgain = answer?.last?.hasFlaw ? 'Your last answer had a flaw.' : 'Say it in your own words.';
  return {
    action: `Answer “${question.title}”${answer?.last ? ' again' : ''}`,
    why: answer ? whyAgain : 'You have read its chapter.',
    href: answerHrefOf(question, answer),
    questionId: question.id,
  };
}

/** Where the work on a question goes on. Only a first answer gets the chapter's template. */
export function answerHrefOf({ id, hasTemplate }: NonNullable<ChapterRow['question']>, answer: Answer | null): string {
  return answer?.unfinished?.href ?? `/practice/${id}${hasTemplate && !answer ? '/build' : ''}`;
}

/** The answer that home offers, so that Practice can name the same one. */
export function nextAnswerOf({ rows, answers }: Pick<OpenWork, 'rows' | 'answers'>): AnswerStep | null {
  return unfinishedStep(answers) ?? answerStep(rows);
}

/** The chapter that was begun last, or else the next one after the last that was read. */
export function nextChapterOf({
  rows,
  places,
  read,
}: Pick<OpenWork, 'rows' | 'places' | 'read'>): ChapterRow | undefined {
  const open = rows.filter(({ reading }) => reading !== 'whole');
  const [begun] = [
    ...places.flatMap((slug) => open.filter(({ id }) => id === slug)),
    ...open.filter(({ reading }) => reading === 'part' || reading === 'summary'),
  ];
  const lastRead = read.map((slug) => rows.findIndex(({ id }) => id === slug)).findLast((at) => at >= 0) ?? 0;
  return begun ?? open.find((row) => rows.indexOf(row) >= lastRead) ?? open[0];
}

/** At most one of each kind. Cards come first, since they hold the mistakes; then what is begun, then what is new. */
export function nextStepsOf(work: OpenWork): readonly NextStep[] {
  const { rows, answers } = work;
  const chapter = nextChapterOf(work);
  const reading = chapter && chapterStep(chapter, rows);
  const unfinished = unfinishedStep(answers);
  const rest = unfinished ? [unfinished, reading] : [reading, answerStep(rows)];
  return [cardsStep(work), ...rest].flatMap((step) => step ?? []);
}
