// Which chapter and which answer a learner without a plan takes next. Home, Lessons and Practice all ask here.
import { classicQuestion, type Help, helpHref } from '#lib/practice/help.ts';
import type { Answer, ChapterRow, Named } from './readiness.ts';

export type ReadingWork = {
  readonly rows: readonly ChapterRow[];
  /** When the learner was last at a place in each lesson, the latest first. */
  readonly places: ReadonlyMap<string, number>;
  /** When each lesson was read, the latest last. */
  readonly read: ReadonlyMap<string, { readonly at: number }>;
};

/** The chapter that was begun last, or else the next one after the last that was read. */
export function nextChapterOf({ rows, places, read }: ReadingWork): ChapterRow | undefined {
  const open = rows.filter(({ reading }) => reading !== 'whole');
  const [begun] = [
    ...[...places.keys()].flatMap((slug) => open.filter(({ id }) => id === slug)),
    ...open.filter(({ reading }) => reading === 'part' || reading === 'summary'),
  ];
  const positions = [...read.keys()].map((slug) => rows.findIndex(({ id }) => id === slug));
  const lastRead = positions.findLast((at) => at >= 0) ?? 0;
  return begun ?? open.find((row) => rows.indexOf(row) >= lastRead) ?? open[0];
}

export type NextAnswer = {
  readonly questionId: string;
  readonly help: Help;
  readonly href: string;
  /** The learner's work on that question so far. */
  readonly answer: Answer | null;
};

type Question = Pick<Named, 'id'> & { readonly hasTemplate?: boolean };

/** The address of an answer that was left halfway, or whose verdict waits for a Yes or a No. */
export const openHrefOf = (answer: Answer | null): string | null =>
  answer?.unfinished?.href ?? (answer?.last?.need === 'unconfirmed' ? answer.last.opinionHref : null);

/** Where the work on a question goes on. Only a first answer gets the template. */
export function answerHrefOf({ id, hasTemplate }: Question, answer: Answer | null): string {
  return openHrefOf(answer) ?? helpHref(id, hasTemplate && !answer ? 'template' : 'words');
}

export function nextAnswerTo(question: Question, answer: Answer | null): NextAnswer {
  const href = answerHrefOf(question, answer);
  const isMock = href.startsWith('/practice/mock/');
  const help = isMock ? 'mock' : href === helpHref(question.id, 'template') ? 'template' : 'words';
  return { questionId: question.id, help, href, answer };
}

/** After an answer in own words today, only a later day can make the question ready. */
export const needsAnswer = (answer: Answer | null): boolean =>
  !answer?.last || !(answer.state === 'ready' || answer.isToday);

/** The first of `ids` that has a use for the help which the learner has chosen, or else the very first. */
export function nextQuestionWith(help: Help, ids: readonly string[], answers: readonly Answer[]): string {
  function hasUse(id: string): boolean {
    const answer = answers.find(({ question }) => question.id === id) ?? null;
    if (help === 'mock' || openHrefOf(answer)) return true;
    return help === 'template' ? !answer?.hasFilledTemplate : needsAnswer(answer);
  }
  return ids.find(hasUse) ?? ids[0]!;
}

function classicTemplate(answers: readonly Answer[]): NextAnswer | null {
  const answer = answers.find(({ question }) => question.id === classicQuestion) ?? null;
  if (answer?.hasFilledTemplate || answer?.state === 'ready') return null;
  return { questionId: classicQuestion, help: 'template', href: helpHref(classicQuestion, 'template'), answer };
}

function unfinishedAnswer(answers: readonly Answer[]): NextAnswer | null {
  const [latest] = answers.filter(({ unfinished }) => unfinished).sort((one, two) => two.at - one.at);
  return latest ? nextAnswerTo(latest.question, latest) : null;
}

/** The weakest question of the chapters that were read. One without an answer has no points. */
function weakestAnswer(rows: readonly ChapterRow[]): NextAnswer | null {
  const shareOf = ({ answer }: ChapterRow): number => (answer?.last?.hasFlaw ? -1 : (answer?.last?.share ?? 0));
  const [row] = rows
    .filter(({ question, reading, answer }) => question && (reading === 'whole' || answer) && needsAnswer(answer))
    .sort((one, two) => shareOf(one) - shareOf(two) || (two.answer?.at ?? 0) - (one.answer?.at ?? 0));
  return row?.question ? nextAnswerTo(row.question, row.answer) : null;
}

export type AnswerWork = { readonly rows: readonly ChapterRow[]; readonly answers: readonly Answer[] };

/** The classic template comes first until it has been tried, whatever the learner has read. */
export function nextAnswerOf({ rows, answers }: AnswerWork): NextAnswer | null {
  return classicTemplate(answers) ?? unfinishedAnswer(answers) ?? weakestAnswer(rows);
}
