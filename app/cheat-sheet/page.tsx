// The cheat sheet, which opens with the viewer's kept answers. So it is private, and no cache stores it.
import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { AnswerSheet } from '#components/progress/answer-sheet.tsx';
import { KeptWords } from '#components/progress/kept-words.tsx';
import { loadKeptAnswers } from '#lib/node/server/progress/kept-answers.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { CheatSheet } from './sheet.tsx';

export const metadata: Metadata = {
  title: 'Cheat sheet',
  description: 'What to say about distributed locks, to read just before your interview.',
};
export const dynamic = 'force-dynamic';

export default async function CheatSheetPage(): Promise<ReactNode> {
  const who = await viewer();
  const answers = who ? await loadKeptAnswers(who.id) : [];
  return (
    <CheatSheet>
      {answers.length > 0 && (
        <AnswerSheet>
          {answers.map(({ title, href, kept }) => (
            <section key={href}>
              <h2>
                <Link href={href} prefetch={false} className="print:text-ink print:no-underline">{`${title}\n`}</Link>
              </h2>
              <KeptWords {...kept} />
              {'\n\n'}
            </section>
          ))}
        </AnswerSheet>
      )}
    </CheatSheet>
  );
}
