import { chapters } from '#content/path.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { type SheetAnswer, sheetAnswerOf } from '#lib/practice/sheet/sheet-answer.ts';
import { questionById } from './questions.ts';

/** The model answers of these chapters, without anything of a learner's. */
export function chapterAnswers(slugs: readonly string[]): readonly SheetAnswer[] {
  return chapters.flatMap(({ lesson, question }) =>
    question && slugs.includes(lesson) ? sheetAnswerOf(questionById(question)!, [], defaultDepth) : [],
  );
}
