// How full each mark of a chapter is, and what the chapter needs next. Wrong or unjudged work never fills a mark.
import 'server-only';
import { cardsOf } from '#lib/cards/card.ts';
import { listAddress, studyAddress } from '#lib/cards/deck/choice-address.ts';
import { capitalised } from '#lib/plan/posts.ts';
import { standingOf } from '#lib/progress/answer-state.ts';
import { doneStatus, type Mark, type MarkedChapter, partly } from '#lib/progress/marks.ts';
import { answerHrefOf } from '#lib/progress/next-steps.ts';
import type { ChapterRow, PlanDeadline } from '#lib/progress/readiness.ts';
import { quizAddress, retryAddress, usualRound } from '#lib/quiz/address.ts';

export type ChapterWork = ChapterRow & {
  /** How many quiz questions the chapter's page asks. So one lucky answer does not fill the mark. */
  readonly minQuizzed: number;
  /** The ids of the quiz questions whose newest answer is wrong. */
  readonly wrong: readonly string[];
  readonly mistakes: number;
  /** Whether one of them is from an earlier day, so that a right answer would close it. */
  readonly canFix: boolean;
  readonly hasDue: boolean;
  readonly minutes: number;
  readonly minutesLeft: number;
  readonly isChanged: boolean;
  readonly deadline: PlanDeadline;
};

const mistakesOf = (count: number): string => `${count} ${count === 1 ? 'mistake' : 'mistakes'}`;

const readingWords = {
  unread: 'not yet',
  part: 'partly read',
  summary: 'summary read',
  skipped: 'core skipped',
  core: 'core read',
  whole: 'done',
} as const;

function readMark({ id, reading, minutes, minutesLeft }: ChapterWork): Mark {
  const fill = reading === 'whole' ? 1 : reading === 'unread' ? 0 : partly(1 - minutesLeft / minutes);
  return { kind: 'read', fill, words: readingWords[reading], href: `/lessons/${id}` };
}

/** A plan with a date may never deal the rest of a chapter, nor the cards and quiz questions in it. */
const showsTotals = ({ deadline, reading }: ChapterWork): boolean => deadline === 'none' || reading === 'whole';

function cardsMark(work: ChapterWork): Mark {
  const { id, cards, seen, recalled, aside, mistakes } = work;
  const begun = recalled > 0 ? `${recalled} of ${showsTotals(work) ? cards : seen} known` : `${seen} studied`;
  const parts = [
    seen > 0 ? begun : 'not yet',
    mistakes > 0 && `${mistakesOf(mistakes)} to fix`,
    aside > 0 && `${aside} set aside`,
  ];
  const fill = recalled === 0 ? 0 : recalled === cards && mistakes === 0 ? 1 : partly(recalled / cards);
  return { kind: 'cards', fill, words: parts.filter(Boolean).join(', '), href: studyAddress({ lesson: id }) };
}

function quizMark(work: ChapterWork): Mark {
  const { id, quiz, minQuizzed, wrong } = work;
  const { answered, right } = quiz;
  const total = Math.max(answered, minQuizzed);
  const rest = total > answered ? `, ${total - answered} more to answer` : '';
  // No time is left for further questions once the interview is near.
  const showsRest = showsTotals(work) && work.deadline !== 'imminent';
  return {
    kind: 'quiz',
    fill: right === 0 ? 0 : right === total ? 1 : partly(right / total),
    words: answered > 0 ? `${right} of ${answered} right${showsRest ? rest : ''}` : 'not yet',
    // A new round would never ask a retired question or a history again.
    href:
      wrong.length > 0 && !rest ? retryAddress({ ...usualRound, seed: answered, of: [id] }, wrong) : quizAddress(id),
  };
}

function answerMarks({ question, answer }: ChapterWork): readonly Mark[] {
  if (!question) return [];
  const href = answerHrefOf(question, answer);
  if (!answer) return [{ kind: 'answer', fill: 0, words: 'not yet', href }];
  const { state, last } = answer;
  if (state === 'ready') return [{ kind: 'answer', fill: 1, words: 'ready', href }];
  if (last?.hasFlaw)
    return [{ kind: 'answer', fill: 0, words: last.correction ? 'a flaw to put right' : 'had a flaw', href }];
  return [{ kind: 'answer', fill: partly(last ? 0.5 : 0), words: standingOf(answer).word.toLowerCase(), href }];
}

type Task = readonly [status: string | null, href: string | null];

function nextTaskOf(work: ChapterWork, marks: readonly Mark[]): Task {
  const { id, mistakes, reading, cards, seen, aside, answer, wrong, deadline } = work;
  const [toRead, toCards, toQuiz, toAnswer] = marks.map(({ fill, href }) => (fill < 1 ? href : null));
  const toMistakes = studyAddress({ lesson: id, state: 'missed' });
  const readingLeft: Task = [`${work.minutesLeft} min left`, toRead!];
  if (work.isChanged) return ['Read what changed', `/lessons/${id}`];
  if (work.canFix) return [`Fix ${mistakesOf(mistakes)}`, toMistakes];
  // No time is left for the tasks below, so the row says what was done.
  if (deadline === 'imminent' && reading !== 'unread')
    return [reading === 'whole' ? 'Read' : capitalised(readingWords[reading]), null];
  if (reading === 'part') return readingLeft;
  if (reading === 'unread') return [null, null];
  if (reading !== 'whole') return deadline === 'none' ? readingLeft : [capitalised(readingWords[reading]), null];
  if (work.hasDue || seen + aside < cards) return ['Review cards', studyAddress({ lesson: id })];
  if (toQuiz) return [wrong.length > 0 ? 'Retry the quiz' : 'Take the quiz', toQuiz];
  if (toAnswer && !answer?.last) return ['Answer its question', toAnswer];
  if (toAnswer && !answer?.isToday) return ['Answer again', toAnswer];
  if (mistakes > 0) return [`Fix ${mistakesOf(mistakes)} tomorrow`, null];
  if (toAnswer) return ['Answer again tomorrow', null];
  if (toCards && work.recalled + aside < cards) return ['Review cards', toCards];
  return aside > 0 ? [`${cardsOf(aside)} set aside`, listAddress({ lesson: id, state: 'aside' })] : [doneStatus, null];
}

export function markedChapterOf(work: ChapterWork): MarkedChapter {
  const marks = [readMark(work), cardsMark(work), quizMark(work), ...answerMarks(work)];
  const [status, href] = nextTaskOf(work, marks);
  return { id: work.id, marks, status, href };
}
