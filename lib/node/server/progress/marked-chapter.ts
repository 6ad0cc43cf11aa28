// How full each mark of a chapter is, and what the chapter needs next. Wrong or unjudged work never fills a mark.
import 'server-only';
import { cardsOf } from '#lib/cards/card.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import { capitalised } from '#lib/plan/posts.ts';
import { answerStateWords } from '#lib/plan/progress/answer-state.ts';
import type { Mark, MarkedChapter } from '#lib/plan/progress/marks.ts';
import { answerHrefOf } from '#lib/plan/progress/next-steps.ts';
import type { ChapterRow, PlanDeadline } from '#lib/plan/progress/readiness.ts';
import { quizAddress, retryAddress, usualRound } from '#lib/quiz/address.ts';

export type ChapterWork = ChapterRow & {
  /** How many quiz questions the chapter's page asks. So one lucky answer does not fill the mark. */
  readonly minQuizzed: number;
  /** The ids of the quiz questions whose newest answer is wrong. */
  readonly wrong: readonly string[];
  readonly mistakes: number;
  readonly due: number;
  readonly minutesLeft: number;
  /** The day on which a plan reads it, in words. */
  readonly plannedFor: string | undefined;
  readonly isChanged: boolean;
  readonly deadline: PlanDeadline;
};

/** A mark that is not done must not look full, and one that is begun must not look empty. */
const partly = (share: number): number => 0.2 + 0.55 * share;

const mistakesOf = (count: number): string => `${count} ${count === 1 ? 'mistake' : 'mistakes'}`;

const readings = {
  unread: { fill: 0, words: 'not yet' },
  part: { fill: partly(0.3), words: 'partly read' },
  summary: { fill: partly(0.3), words: 'summary read' },
  skipped: { fill: partly(0.8), words: 'core skipped' },
  core: { fill: partly(0.8), words: 'core read' },
  whole: { fill: 1, words: 'done' },
} as const;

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
  return [{ kind: 'answer', fill: partly(last ? 0.5 : 0), words: answerStateWords[state], href }];
}

function statusOf(work: ChapterWork, marks: readonly Mark[]): string | null {
  const { mistakes, due, reading, cards, recalled, aside, answer, wrong, deadline } = work;
  const lacks = (kind: Mark['kind']): boolean => marks.some((mark) => mark.kind === kind && mark.fill < 1);
  if (work.isChanged) return 'Changed since you read it';
  if (mistakes > 0) return mistakesOf(mistakes);
  // No time is left for the tasks below, so the row says what was done.
  if (deadline === 'imminent' && reading !== 'unread')
    return reading === 'whole' ? 'Read' : capitalised(readings[reading].words);
  if (reading === 'part') return `${work.minutesLeft} min left`;
  if (due > 0) return `${cardsOf(due)} due`;
  if (reading !== 'whole' && work.plannedFor) return work.plannedFor;
  if (reading === 'unread') return null;
  if (reading !== 'whole')
    return deadline === 'none' ? `${work.minutesLeft} min left` : capitalised(readings[reading].words);
  if (recalled + aside < cards) return `${cardsOf(cards - recalled - aside)} to learn`;
  if (lacks('quiz')) return wrong.length > 0 ? 'Retry the quiz' : 'Take the quiz';
  if (!lacks('answer')) return aside > 0 ? `${cardsOf(aside)} set aside` : 'Done';
  if (!answer?.last) return 'Answer it';
  return answer.isToday ? 'Answer tomorrow' : 'Answer again';
}

export function markedChapterOf(work: ChapterWork): MarkedChapter {
  const read: Mark = { kind: 'read', ...readings[work.reading], href: `/lessons/${work.id}` };
  const marks = [read, cardsMark(work), quizMark(work), ...answerMarks(work)];
  return { id: work.id, marks, status: statusOf(work, marks) };
}
