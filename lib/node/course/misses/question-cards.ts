// The card of each question that can be missed. No lesson shows it: a wrong answer puts it into a deck.
import { type Card, isQuestionId } from '#lib/cards/card.ts';
import { type Miss, questionCardId } from '#lib/cards/miss.ts';
import { secondsKnown } from '#lib/cards/schedule/effort.ts';
import { perProcess } from '#lib/node/per-process.ts';
import type { MissedQuestion, QuestionCard } from '#lib/quiz/question-card.ts';
import { cardById } from '../cards.ts';
import { perCourse } from '../lessons.ts';
import { minutesToAnswer, minutesToDo, wordsIn } from '../mdx/minutes.ts';
import { missesWithOptions } from './all-misses.ts';
import { hasOtherVerdict, isHistory, otherVerdict, seedOfOtherVerdict } from './histories.ts';
import { quizSides } from './miss-text.ts';
import { missedQuestionOf } from './missed-question.ts';

type Entry = { readonly id: string; readonly miss: Miss; readonly isOther?: true };

function entriesOf(miss: Miss): readonly Entry[] {
  const id = questionCardId(miss);
  const other: Entry = { id: id + otherVerdict, miss, isOther: true };
  return [{ id, miss }, ...(miss.kind === 'quiz' && isHistory(miss.id) ? [other] : [])];
}

const index = perCourse(
  () =>
    new Map(
      missesWithOptions()
        .flatMap(entriesOf)
        .map((entry) => [entry.id, entry]),
    ),
);

type Made = Map<string, QuestionCard | undefined>;

/** The engine makes some, so each is made when it is first needed. A built site's copies of this module share them. */
const madeCards = perCourse(
  (): Made => (process.env.NODE_ENV === 'production' ? perProcess<Made>('question-cards', () => new Map()) : new Map()),
);

/** As long as a lesson counts for it. */
function secondsFor({ situation, quiz, history }: MissedQuestion): number {
  const words = wordsIn([situation, ...(history?.lines.map(({ text }) => text) ?? [])].join(' '));
  return Math.round(60 * (minutesToAnswer(quiz) + minutesToDo({ words })));
}

function answerOf({ quiz, history, remember }: MissedQuestion): string {
  // A plain side has neither, and without them the right option can read as a general rule.
  if (history || quiz.code) return remember;
  const answer = quizSides(quiz).back.join(' ').replaceAll('\n', ' ');
  return quiz.question.endsWith('…') ? `… ${answer}` : answer;
}

function cardOf({ id, miss, isOther }: Entry): QuestionCard | undefined {
  const asks = missedQuestionOf(miss, isOther && seedOfOtherVerdict(miss.id));
  if (!asks) return undefined;
  const { situation, quiz, lesson, paragraph } = asks;
  const [page, heading = null] = paragraph.href.split('#');
  return {
    id,
    kind: 'question',
    question: [situation, quiz.question].join(' ').trim(),
    answer: answerOf(asks),
    cites: [],
    depth: quiz.depth,
    tags: [],
    lesson: lesson.slug,
    heading: page === `/lessons/${lesson.slug}` ? heading : null,
    ...((miss.kind === 'point' || miss.kind === 'blank') && { practice: miss.of }),
    extraSeconds: Math.max(0, secondsFor(asks) - secondsKnown),
    asks,
  };
}

/** Ignores the ids of other cards. */
export function questionCardsAmong(ids: readonly string[]): readonly QuestionCard[] {
  return ids.filter(isQuestionId).flatMap((id) => {
    const entry = index().get(id);
    const made = madeCards();
    if (entry && !made.has(id)) made.set(id, cardOf(entry));
    return made.get(id) ?? [];
  });
}

/** Its card's id, without making the card. Undefined if the miss has no options, or the course has no such question. */
export function questionCardIdOf(miss: Miss): string | undefined {
  const id = questionCardId(miss);
  const entry = index().get(id);
  if (!entry || entry.isOther) return undefined;
  return miss.kind === 'quiz' && hasOtherVerdict(miss.id, miss.seed) ? id + otherVerdict : id;
}

export const questionCardOf = (miss: Miss): QuestionCard | undefined =>
  questionCardsAmong([questionCardIdOf(miss) ?? ''])[0];

/** Any card that a deck can hold, but for the learner's own. */
export const courseCardById = (id: string): Card | undefined => cardById(id) ?? questionCardsAmong([id])[0];
