// What is left of the path for a learner who has read, learnt and answered some of it.

import { essentialCards, quickRecallCards } from '#content/essential-cards.ts';
import {
  type Extra,
  intro,
  type LastAnswer,
  type PlanPassage,
  type Progress,
  passageKey,
  type UnreadText,
} from '#lib/plan/types.ts';
import { cardById } from './cards.ts';
import { creditedKeys } from './former-reading.ts';
import { neededForCore, pathChapters, pathExtras, pathQuestions } from './path.ts';

export type Studied = {
  /** Keys of the passages that were read, or that the placement test lets the learner skip. */
  readonly taught: ReadonlySet<string>;
  /** Ids of the cards that were graded or set aside. */
  readonly begun: ReadonlySet<string>;
  /** The last answer to each question. */
  readonly said: ReadonlyMap<string, LastAnswer>;
  readonly played: ReadonlySet<'puzzle' | 'wizard'>;
  /** Ids of the exercises that were reviewed, passed or skipped for good. */
  readonly exercised: ReadonlySet<string>;
};

type OpenPath = Pick<
  Progress,
  'chapters' | 'extras' | 'questions' | 'passedOver' | 'quickRecall' | 'essentialCards' | 'morningCards'
>;

export function openPath({ taught, begun, said, played, exercised }: Studied): OpenPath {
  const isUntaught = (key: string): boolean => !taught.has(key);
  const unread = ({ lesson, passages }: UnreadText): readonly PlanPassage[] =>
    passages.filter(({ anchor }) => isUntaught(passageKey(lesson, anchor)));
  function unreadOfChapter(chapter: UnreadText): readonly PlanPassage[] {
    const isCoreOpen = neededForCore(chapter.lesson).some(isUntaught);
    return unread(chapter).map((passage) => ({
      ...passage,
      isCore: passage.isCore && isCoreOpen,
      ...(creditedKeys().has(passageKey(chapter.lesson, passage.anchor)) && { isCredited: true }),
    }));
  }
  function isOpen(extra: Extra): boolean {
    if (extra.kind === 'lesson') return unread(extra).some(({ anchor }) => anchor !== intro);
    if (extra.kind === 'answer') return !said.has(extra.question);
    if (extra.kind === 'template') return true;
    return extra.kind === 'exercise' ? !exercised.has(extra.exercise) : !played.has(extra.kind);
  }
  const seen = [...pathChapters(), ...pathExtras().filter((extra) => extra.kind === 'lesson')].flatMap(
    ({ lesson, passages }) =>
      passages.flatMap(({ anchor, cards }) => (taught.has(passageKey(lesson, anchor)) ? cards : [])),
  );
  return {
    chapters: pathChapters().map((chapter) => ({ ...chapter, passages: unreadOfChapter(chapter) })),
    extras: pathExtras()
      .filter(isOpen)
      .map((extra) => (extra.kind === 'lesson' ? { ...extra, passages: unread(extra) } : extra))
      .map((extra) => ({ ...extra, needs: extra.needs.filter(isUntaught) })),
    questions: pathQuestions().map((question) => ({
      ...question,
      needs: question.needs.filter(({ id }) => isUntaught(id)),
      said: said.get(question.id) ?? null,
    })),
    quickRecall: quickRecallCards.filter((id) => !begun.has(id)),
    essentialCards,
    morningCards: quickRecallCards,
    passedOver: [...new Set(seen)].filter((id) => !begun.has(id)).map((id) => ({ id, depth: cardById(id)!.depth })),
  };
}
