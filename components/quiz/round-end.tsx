'use client';
// The result of a round: the score by chapter, what to read again, and the missed questions, the most certain first.
import Link from 'next/link';
import { type ReactNode, useEffect, useRef } from 'react';
import { ComesBack } from '#components/sync/comes-back.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { Verdict } from '#components/ui/verdict.tsx';
import { anotherAddress, type RoundAddress, retryAddress } from '#lib/quiz/address.ts';
import { surenessThen } from '#lib/quiz/calibration.ts';
import { verdictWords } from '#lib/quiz/quiz.ts';
import {
  byLesson,
  calibrationOfRound,
  certaintyWords,
  givenWords,
  type Missed,
  missedOf,
  type RoundQuestion,
  type RoundState,
  rightWords,
  weakestOf,
} from '#lib/quiz/round-state.ts';
import { notStated, surenessWords } from '#lib/quiz/sureness.ts';
import { EnterHint } from './digit-keys.tsx';

type Props = {
  readonly questions: readonly RoundQuestion[];
  readonly state: RoundState;
  readonly focus: boolean;
  readonly round: RoundAddress;
  readonly nextLesson: RoundQuestion['lesson'] | undefined;
  /** Drops the stored answers. A retry of every question would otherwise open on this result. */
  readonly forget: () => void;
};

const cell = 'py-2.5 pr-6 text-left align-baseline';

export function RoundEnd({ questions, state, focus, round, nextLesson, forget }: Props) {
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (focus) title.current?.focus();
  }, [focus]);
  const missed = missedOf(questions, state);
  const late = state.answers.filter((answer) => answer.late).length;
  const ids = missed.map(({ question }) => question.quiz.id);
  const certainty = certaintyWords(state);
  const chapters = byLesson(questions, state);
  const weakest = weakestOf(questions, state);
  const retry = { href: retryAddress(round, ids), words: 'Retry the ones I missed' };
  const [main, ...others] = [
    ...(missed.length > 0 ? [retry] : []),
    ...(nextLesson ? [{ href: `/lessons/${nextLesson.slug}`, words: `Next: ${nextLesson.title}` }] : []),
    { href: anotherAddress(round), words: 'Another round' },
  ] as const;
  return (
    <div>
      <h2 ref={title} tabIndex={-1} className="pt-4 text-2xl font-[600] outline-none">
        {questions.length - missed.length} of {questions.length} right
      </h2>
      <p className="mt-1 font-serif text-xl leading-snug">{certainty}</p>
      {late > 0 && (
        <p className="mt-1 text-muted">{late === 1 ? 'One answer' : `${late} answers`} came after time ran out.</p>
      )}
      {weakest && (
        <div className="mt-2">
          <p>
            {chapters.length > 1 ? `Your weakest chapter was “${weakest.lesson.title}”.` : 'Start with this section.'}
          </p>
          <SectionLink question={weakest} />
        </div>
      )}
      <ResultTable
        title="By chapter"
        rowsAre="Chapter"
        rows={chapters.map(({ slug, title, right, asked }) => ({
          id: slug,
          name: (
            <Link href={`/lessons/${slug}`} prefetch={false}>
              {title}
            </Link>
          ),
          right: `${right} of ${asked}`,
        }))}
      />
      <Actions>
        <a
          href={main.href}
          data-enter=""
          onClick={main === retry ? forget : undefined}
          className={`${buttonClass('primary')} ${mainButtonClass}`}
        >
          {main.words}
          <EnterHint />
        </a>
      </Actions>
      <EnterClicksMainButton />
      <p className="flex flex-wrap items-center gap-x-5">
        {others.map(({ href, words }) => (
          <a key={href} href={href} className={`${buttonClass('plain')} px-0!`}>
            {words}
          </a>
        ))}
      </p>
      {missed.length > 0 && (
        <section aria-labelledby="missed" className="mt-6">
          <h3 id="missed" className="text-lg font-[600]">
            Your mistakes{certainty && ', most confident first'}
          </h3>
          <p className="text-muted">
            <ComesBack ids={missed.map(({ question }) => question.quiz.id)} />
          </p>
          <ol className="mt-2 border-t border-line">
            {missed.map((one) => (
              <MissedQuestion key={one.question.quiz.id} {...one} />
            ))}
          </ol>
        </section>
      )}
      {certainty && (
        <ResultTable
          title="By confidence"
          rowsAre="You said"
          rows={calibrationOfRound(state)
            .toReversed()
            .map(({ sureness, came }) => ({
              id: sureness,
              name: surenessWords[sureness],
              right: came.length === 0 ? 'none' : `${came.filter(Boolean).length} of ${came.length}`,
            }))}
        />
      )}
      <p className="mt-8 text-[0.9375rem] text-muted">Share this page’s link to give a friend the same questions.</p>
    </div>
  );
}

/** Names the section's lesson too, if that is not the question's own. */
function SectionLink({ question: { paragraph, lesson } }: { readonly question: RoundQuestion }): ReactNode {
  const { href, title, section } = paragraph;
  return (
    <Link href={href} prefetch={false} className="inline-block py-2.5">
      {`Read: ${section ?? title}${section && title !== lesson.title ? ` (in “${title}”)` : ''}`}
    </Link>
  );
}

function MissedQuestion({ question, answer }: Missed) {
  const { quiz, history } = question;
  return (
    <li className="border-b border-line py-4">
      <p className={`text-[0.8125rem] ${answer.sureness === 3 ? 'font-[560]' : 'text-muted'}`}>
        {answer.sureness !== notStated && surenessThen[answer.sureness]}
      </p>
      <p className="font-[560]">
        <InlineCode text={quiz.question} />
        {history && <span className="font-normal text-muted"> {history.title}</span>}
      </p>
      <Verdict right={false} className="mt-1 block text-[0.9375rem]">
        {verdictWords(quiz, answer.given, false)}
      </Verdict>
      <dl className="text-[0.9375rem]">
        <dt className="mt-1 text-muted">You answered</dt>
        <dd className="whitespace-pre-line">
          <InlineCode text={givenWords(question, answer.given)} />
        </dd>
        <dt className="mt-1 text-muted">The right answer</dt>
        <dd className="whitespace-pre-line">
          <InlineCode text={rightWords(question)} />
        </dd>
      </dl>
      <p className="mt-1 flex min-h-9 flex-wrap items-center gap-x-5 text-[0.9375rem]">
        <SectionLink question={question} />
        {history && (
          <Link href={history.href} prefetch={false}>
            Open the run
          </Link>
        )}
      </p>
    </li>
  );
}

function ResultTable({
  title,
  rowsAre,
  rows,
}: {
  title: string;
  rowsAre: string;
  rows: readonly { readonly id: string | number; readonly name: ReactNode; readonly right: string }[];
}) {
  return (
    <table className="mt-5 w-full">
      <caption className="mb-2 text-left text-lg font-[600]">{title}</caption>
      <thead>
        <tr className="border-b border-ink text-sm text-muted">
          <th scope="col" className={`${cell} font-normal`}>
            {rowsAre}
          </th>
          <th scope="col" className="py-2.5 text-right font-normal">
            Right
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ id, name, right }) => (
          <tr key={id} className="border-b border-line">
            <th scope="row" className={`${cell} font-normal`}>
              {name}
            </th>
            <td className="py-2.5 text-right whitespace-nowrap tabular-nums">{right}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
