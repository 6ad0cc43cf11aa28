// The cheat sheet, with the viewer's mistakes and answers. So it is private, and no cache stores it.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { AnswerSheet } from '#components/progress/answer-sheet.tsx';
import { essentialChapters } from '#content/path.ts';
import { chapterAnswers } from '#lib/node/course/practice/sheet-answers.ts';
import { loadMissedStatements } from '#lib/node/server/cards/missed-statements.ts';
import { loadSheetAnswers } from '#lib/node/server/progress/sheet-answers.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { sheetMistakesOf } from '#lib/practice/sheet/sheet-mistakes.ts';
import { Corrections } from './corrections.tsx';
import { CheatSheet } from './sheet.tsx';

export const metadata: Metadata = {
  title: 'Cheat sheet',
  description: 'What to say about distributed locks, to read just before your interview.',
};
export const dynamic = 'force-dynamic';

export default async function CheatSheetPage(): Promise<ReactNode> {
  const who = await viewer();
  const today = await learnerDay(Date.now());
  const [answers, mistakes] = who
    ? await Promise.all([loadSheetAnswers(who.id, today), loadMissedStatements(who.id, today)])
    : [[], []];
  return (
    <CheatSheet
      mistakes={<Corrections {...sheetMistakesOf(mistakes)} />}
      answers={
        answers.length > 0 ? (
          <AnswerSheet answers={answers} lead="Read these model answers before your interview." />
        ) : (
          <AnswerSheet
            answers={chapterAnswers(essentialChapters)}
            lead="Start with these model answers. Once you practise, this sheet answers the questions that you have tried."
          />
        )
      }
    />
  );
}
