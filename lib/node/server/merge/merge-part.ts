// Merges one part of a data file, without the rows about things that the course no longer has.
import 'server-only';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { breakPuzzleById, repairPuzzleById } from '#content/puzzles/index.ts';
import { isOwnId } from '#lib/cards/card.ts';
import { leaveOut } from '#lib/cards/import.ts';
import { subjectOf } from '#lib/cards/note.ts';
import { lessonAsking } from '#lib/node/course/lessons.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { isKnownLesson } from '#lib/node/course/moved.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { questionById as quizById } from '#lib/node/course/quiz/bank.ts';
import type { DataPart, RowTable } from '#lib/node/data-file/parts.ts';
import type { Owner } from '#lib/node/store/database.ts';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import { ownLockId } from '#lib/practice/code/result.ts';
import { fitsQuestion, isDontKnow, type QuizResponse } from '#lib/quiz/quiz.ts';
import { ownCardId } from '../cards/cards.ts';
import { draftsThatFit } from './drafts-that-fit.ts';
import type { FileMerge } from './merge.ts';
import { mergeFit, mergeLogs, mergeTexts } from './merge-cards.ts';
import { mergeRows } from './merge-rows.ts';

/** Whether an own card is there is decided when it is merged. */
const isCard = (id: string): boolean => (isOwnId(id) ? /^[\w-]+$/.test(id) : courseCardById(id) !== undefined);

function isSubject(about: string): boolean {
  const { kind, id } = subjectOf(about);
  return kind === 'lesson' ? isKnownLesson(id) : isCard(id);
}

function isAnswer({ quizId, given }: UserRow<'QuizAnswer'>): boolean {
  const asked = quizById(quizId);
  const answer = JSON.parse(given) as QuizResponse;
  return asked !== undefined && (isDontKnow(answer) || fitsQuestion(asked.quiz, answer));
}

/** The name of what a row is about, and that thing if the course has it. */
type Lookup<Of> = (row: Of) => readonly [name: string, found: unknown];

const lookups: { readonly [Name in RowTable]?: Lookup<UserRow<Name>> } = {
  LessonRead: ({ slug }) => [slug, isKnownLesson(slug)],
  Note: ({ about }) => [about, isSubject(about)],
  QuizAnswer: (row) => [row.quizId, isAnswer(row)],
  Prediction: ({ demoId, question }) => [demoId, lessonAsking(demoId, question)],
  LevelResult: ({ levelId }) => [levelId, breakPuzzleById(levelId) ?? repairPuzzleById(levelId)],
  ExerciseWork: ({ exerciseId }) => [exerciseId, exerciseId === ownLockId || exerciseById(exerciseId)],
  Attempt: ({ questionId }) => [questionId, questionById(questionId)],
};

function inCourse<Of>(rows: readonly Of[], lookup: Lookup<Of> | undefined, { report }: FileMerge): readonly Of[] {
  return rows.filter((row) => {
    const [name, found] = lookup?.(row) ?? ['', true];
    if (!found) leaveOut(report.omitted, 'No longer in the course', name);
    return found;
  });
}

function mergeTable<Name extends RowTable>(
  owner: Owner,
  table: Name,
  rows: readonly UserRow<Name>[],
  merge: FileMerge,
): Promise<void> {
  return mergeRows(owner, table, inCourse<UserRow<Name>>(rows, lookups[table], merge), merge);
}

export async function mergePart(owner: Owner, part: DataPart, merge: FileMerge): Promise<void> {
  switch (part.table) {
    case 'Fit':
      return part.rows[0] && mergeFit(owner, part.rows[0], merge);
    case 'OwnCard': {
      const rows = part.rows.map((row) => ({
        ...row,
        id: ownCardId(row.guid, row.gap),
        lesson: row.lesson && isKnownLesson(row.lesson) ? row.lesson : null,
      }));
      return mergeTexts(owner, rows, merge);
    }
    case 'ReviewLog':
      return mergeLogs(
        owner,
        inCourse(part.rows, ({ cardId }) => [cardId, isCard(cardId)], merge),
        merge,
      );
    case 'Draft':
      return mergeRows(owner, 'Draft', await draftsThatFit(owner, part.rows, merge), merge);
    default:
      return mergeTable(owner, part.table, part.rows, merge);
  }
}
