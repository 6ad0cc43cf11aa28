// The cheat sheet without a connection. A stored page holds nothing personal, so it has each chapter's first answer.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { AnswerSheet } from '#components/progress/answer-sheet.tsx';
import { mainLessons } from '#content/path.ts';
import { chapterAnswers } from '#lib/node/course/practice/sheet-answers.ts';
import { CheatSheet } from '../../cheat-sheet/sheet.tsx';

export const metadata: Metadata = {
  title: 'Cheat sheet',
  robots: { index: false },
};

/** The service worker shows this page for /cheat-sheet when the server does not answer. */
export default function OfflineCheatSheetPage(): ReactNode {
  return (
    <CheatSheet
      mistakes={<p>To see your mistakes here, you need a connection.</p>}
      answers={
        <AnswerSheet
          answers={chapterAnswers(mainLessons)}
          lead="Read these model answers before your interview. To see your misses and your own words, you need a connection."
        />
      }
    />
  );
}
