// Chooses the question of an earlier chapter that an evening asks in place of one of a chapter's closing questions. It
// fits into the minutes that the plan has counted. It replaces one that retells the chapter, if there is one, and never
// one with code or a candidate's claim.
import { mainLessons } from '#content/path.ts';
import type { Depth } from '#lib/cards/card.ts';
import { intro, passageKey } from '#lib/plan/types.ts';
import type { EarlierQuestion } from '#lib/quiz/earlier-question.ts';
import { seedOf } from '#lib/quiz/history.ts';
import { upTo } from '#lib/quiz/mix.ts';
import { lessonBySlug, passageOf } from '../lessons.ts';
import { added, minutesToAnswer, minutesToDo } from '../mdx/minutes.ts';
import type { QuizQuestion } from './bank.ts';
import { hasCodeOrClaim, isPreferred } from './preferred.ts';
import { questionsNamed, questionsOf } from './round.ts';

type Reader = {
  readonly level: Depth;
  /** The keys of the passages that they have read. */
  readonly read: ReadonlySet<string>;
  /** The ids of the questions that they have had. */
  readonly asked: ReadonlySet<string>;
};

const closingCount = 3;

/** Its own chapter asks a core question. */
const suitsEvening = ({ quiz }: QuizQuestion): boolean => isPreferred(quiz) && !quiz.core;

function isTaught({ lesson, quiz: { section } }: QuizQuestion, { read }: Reader): boolean {
  return (
    section !== undefined && read.has(passageKey(lesson, passageOf(lessonBySlug(lesson)!, section)?.anchor ?? intro))
  );
}

/** Undefined if the reader has no such question left, or the lesson is no chapter. */
export function earlierQuestionOf(slug: string, reader: Reader): EarlierQuestion | undefined {
  const place = mainLessons.indexOf(slug);
  if (place < 1) return undefined;
  const closing = lessonBySlug(slug)!
    .quizzes.filter(({ core }) => core)
    .slice(-closingCount);
  const plain = closing.filter((quiz) => !hasCodeOrClaim(quiz));
  if (plain.length === 0) return undefined;
  const retold = plain.filter(({ newCase }) => !newCase);
  const longest = (retold.length > 0 ? retold : plain).reduce((one, two) =>
    minutesToAnswer(two) > minutesToAnswer(one) ? two : one,
  );
  // Each question has its own lot, so the choice seldom changes when more questions become possible.
  const lotOf = ({ id }: QuizQuestion): number => seedOf(`${slug} ${id}`);
  const rankOf = ({ quiz }: QuizQuestion): number => (hasCodeOrClaim(quiz) ? 0 : 1);
  const chosen = upTo(questionsOf(mainLessons.slice(0, place)), reader.level)
    .filter((one) => suitsEvening(one) && !reader.asked.has(one.id) && isTaught(one, reader))
    .sort((one, two) => rankOf(one) - rankOf(two) || lotOf(one) - lotOf(two))
    .find(({ quiz }) => minutesToAnswer(quiz) <= minutesToAnswer(longest) + minutesToDo(added.earlierQuestion));
  return chosen && { ...questionsNamed([chosen.id])[0]!, replaces: longest.id };
}
