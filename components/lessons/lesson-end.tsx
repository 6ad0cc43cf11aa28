// The one ending of a lesson's page: a chapter's practice question, its quiz and cards, the wizard and the next lesson.

import Link from 'next/link';
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { LinkRow } from '#components/ui/list/rows.tsx';
import { wizardAnswersAfter } from '#content/lesson-wizards.ts';
import type { Chapter } from '#content/path.ts';
import { wizard } from '#content/wizard.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import { helpHref } from '#lib/practice/help.ts';
import { quizAddress } from '#lib/quiz/address.ts';
import { wizardHref } from '#lib/wizard/address.ts';
import { ReadMarker } from './read-marker.tsx';

type Props = {
  readonly slug: string;
  /** A chapter's practice question. */
  readonly practice: (Pick<Chapter, 'help'> & { readonly question: string; readonly asks: string }) | undefined;
  readonly hasQuiz: boolean;
  readonly hasCards: boolean;
  readonly next: { readonly slug: string; readonly title: string } | undefined;
};

const helpWords: Readonly<Record<Chapter['help'], string>> = {
  template: 'With the template',
  words: 'In your own words',
};

export function LessonEnd({ slug, practice, hasQuiz, hasCards, next }: Props): ReactNode {
  const answers = wizardAnswersAfter[slug];
  return (
    <nav aria-label="What next" className="lesson-end mt-10 print:hidden">
      {practice && (
        <div className="border-t border-ink pt-5 pb-6">
          <p className="font-serif text-xl text-pretty italic">{`“${practice.asks}”`}</p>
          <p className="mt-4 flex items-center gap-x-4">
            <Anchor
              href={helpHref(practice.question, practice.help)}
              data-marks-read=""
              className={`${buttonClass('primary')} min-h-12 px-6`}
            >
              Now answer it
            </Anchor>{' '}
            <span className="text-sm text-muted">{helpWords[practice.help]}</span>
          </p>
        </div>
      )}
      <div className="border-t border-line">
        {hasQuiz && (
          <LinkRow href={quizAddress(slug)} isFullLoad note="On this chapter">
            Quiz me
          </LinkRow>
        )}
        {hasCards && (
          <LinkRow
            href={studyAddress({ lesson: slug })}
            data-marks-read=""
            note="They come back before you forget them"
          >
            Review its cards
          </LinkRow>
        )}
        {answers && (
          <LinkRow href={wizardHref(wizard, answers)} note="Wizard">
            Decide a case of your own
          </LinkRow>
        )}
      </div>
      <div className="flex items-center justify-between gap-x-6 pt-5">
        <ReadMarker slug={slug} />
        {next && (
          <Link href={`/lessons/${next.slug}`} data-marks-read="" className="text-right no-underline hover:underline">
            <span className="block text-sm text-muted">Next</span> {next.title}
          </Link>
        )}
      </div>
    </nav>
  );
}
