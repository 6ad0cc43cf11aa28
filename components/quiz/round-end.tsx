'use client';
// The result of a round: the score, and by chapter a sentence to remember for each miss. The weakest chapter is first.
import { type ReactNode, useEffect, useRef } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { OptionMark } from '#components/question/option.tsx';
import { ComesBack } from '#components/sync/comes-back.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { useIsStep } from '#lib/browser/evening.ts';
import { anotherAddress, type RoundAddress, retryAddress } from '#lib/quiz/address.ts';
import { surenessThen } from '#lib/quiz/calibration.ts';
import {
  byLesson,
  certaintyWords,
  type Missed,
  missedOf,
  type RoundAnswer,
  type RoundQuestion,
} from '#lib/quiz/round-state.ts';

type Props = {
  readonly questions: readonly RoundQuestion[];
  readonly answers: readonly RoundAnswer[];
  readonly focus: boolean;
  readonly round: RoundAddress;
  readonly nextLesson: RoundQuestion['lesson'] | undefined;
};

const rowClass = 'grid grid-cols-[auto_minmax(0,1fr)] items-start gap-x-3 border-t border-line py-3';

function summaryOf(misses: number): string {
  if (misses === 0) return 'You missed nothing.';
  return misses === 1 ? 'Here is one thing to remember.' : `Here are ${misses} things to remember.`;
}

export function RoundEnd({ questions, answers, focus, round, nextLesson }: Props): ReactNode {
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (!focus) return;
    window.scrollTo(0, 0);
    title.current?.focus();
  }, [focus]);
  // A sitting asks the misses again in a step of its own.
  const isTonight = useIsStep('quiz');
  const missed = missedOf(questions, answers);
  const late = answers.filter((answer) => answer.late).length;
  // In the round's order, so that a retry does not reverse a pair.
  const ids = questions.flatMap((one) => (missed.some(({ question }) => question === one) ? one.quiz.id : []));
  const chapters = byLesson(questions, answers);
  const known = chapters.filter(({ right, asked }) => right === asked);
  const retry = {
    href: retryAddress(round, ids),
    words: ids.length === 1 ? 'Retry my miss' : `Retry my ${ids.length} misses`,
  };
  const another = { href: anotherAddress(round), words: 'Another round' };
  const onward = nextLesson && { href: `/lessons/${nextLesson.slug}`, words: `Next: ${nextLesson.title}` };
  const main = missed.length > 0 ? retry : (onward ?? another);
  return (
    <div>
      <h2
        ref={title}
        tabIndex={-1}
        className="font-serif text-[3.25rem]/none font-[600] outline-none sm:text-[4rem]/none"
      >
        {questions.length - missed.length} of {questions.length}{' '}
        <span className="text-2xl/none font-normal text-muted">right</span>
      </h2>
      <p className="mt-2 mb-4 font-serif text-lg/snug sm:text-xl/snug">
        {certaintyWords(answers)}{' '}
        {late > 0 && `${late === 1 ? 'One answer' : `${late} answers`} came after time ran out. `}
        {summaryOf(missed.length)}
      </p>
      <ul aria-label="By chapter">
        {chapters.slice(0, chapters.length - known.length).map(({ slug, title: name, right, asked }) => (
          <li key={slug} className={rowClass}>
            <OptionMark state="missed" />
            <div>
              <h3 className="flex items-baseline justify-between gap-4 font-[600]">
                {name} <span className="shrink-0 text-sm font-normal text-muted">{`${right} of ${asked} right`}</span>
              </h3>
              {missed.map(
                (one) => one.question.lesson.slug === slug && <Remember key={one.question.quiz.id} {...one} />,
              )}
            </div>
          </li>
        ))}
        {known.length > 0 && (
          <li className={rowClass}>
            <OptionMark state="right" />
            <p>
              <b className="font-[600]">No mistakes in:</b> {known.map((one) => one.title).join(' · ')}
            </p>
          </li>
        )}
      </ul>
      <p className="question-links">
        {missed.length > 0 && <ComesBack ids={ids} subject={ids.length === 1 ? 'Your miss' : 'Your misses'} />}
        {onward && main !== onward && <a href={onward.href}>{onward.words}</a>}
      </p>
      <Actions hasEdge>
        {isTonight && <StepEnd kind="quiz" isMain isInBar />}
        {!isTonight && (
          <a
            href={main.href}
            data-enter=""
            className={`${buttonClass('primary')} ${mainButtonClass} text-center leading-tight`}
          >
            {main.words} <Kbd>enter</Kbd>
          </a>
        )}
        {!isTonight && main !== another && (
          <a href={another.href} className={`${buttonClass()} min-h-13`}>
            {another.words}
          </a>
        )}
      </Actions>
      <EnterClicksMainButton />
    </div>
  );
}

function Remember({ question: { remember, paragraph }, answer }: Missed): ReactNode {
  return (
    <div data-remember="" className="mt-1 last:-mb-2">
      <p className="font-serif text-[1.0625rem]/[1.4] sm:text-lg/[1.4]">
        <InlineCode text={remember} />
      </p>
      <p className="question-links -my-1.5">
        <Anchor href={paragraph.href}>
          <span className="py-2.5">
            Read: <InlineCode text={paragraph.section ?? paragraph.title} />
          </span>
        </Anchor>
        {answer.sureness ? <span>{surenessThen[answer.sureness]}</span> : null}
      </p>
    </div>
  );
}
