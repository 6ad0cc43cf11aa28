'use client';
// A round of mixed questions, one at a time. The lesson of a question is named only after the answer, since it would
// give part of it away. The page judges the answers and saves them in the background. The placement test is a
// round without verdicts: it asks what was not taught yet, so it explains nothing.
import Link from 'next/link';
import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { SurenessChoice, surenessIn } from '#components/demo/sureness-choice.tsx';
import { Button, buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { save } from '#lib/browser/save.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { readText, writeText } from '#lib/browser/storage/local-store.ts';
import { drillAddress, historyAddress, type RoundAddress } from '#lib/quiz/address.ts';
import { dontKnow, isDontKnow } from '#lib/quiz/placement.ts';
import { fitsQuestion, type QuizResponse, verdictWords } from '#lib/quiz/quiz.ts';
import {
  emptyRound,
  fromStore,
  isRight,
  questionIndexOf,
  type RoundAnswer,
  type RoundQuestion,
  type RoundState,
  toStore,
} from '#lib/quiz/round-state.ts';
import { notStated } from '#lib/quiz/sureness.ts';
import { AnswerFields } from './answer-fields.tsx';
import { askForAnswer } from './ask-for-answer.ts';
import { EnterHint } from './digit-keys.tsx';
import { HistoryAnswer } from './history-answer.tsx';
import { QuestionFrame } from './question-frame.tsx';
import { limitOf, RoundClock } from './round-clock.tsx';
import { RoundEnd } from './round-end.tsx';
import { saveAnswer } from './save-answer.ts';

const key = 'fencepost-round';

type Mixed = {
  readonly round: RoundAddress;
  /** Shown under the first question and under the result. */
  readonly settings: ReactNode;
  /** For a round on one lesson: the lesson after it. */
  readonly nextLesson: RoundQuestion['lesson'] | undefined;
};

type Props = { readonly questions: readonly RoundQuestion[] } & (Mixed | { readonly placementEnd: ReactNode });

export function Round(props: Props) {
  const { questions } = props;
  const isPlacement = 'placementEnd' in props;
  const seed = isPlacement ? null : props.round.seed;
  const [state, setState] = useState<RoundState>(emptyRound);
  const [ticking, setTicking] = useState(!isPlacement && props.round.clock);
  /** Once the reader has done something in this visit, the focus follows what is shown. */
  const touched = useRef(false);
  const loaded = useRef(false);
  const place = questionIndexOf(state);
  const question = questions[place];

  // In a layout effect, so that a reload does not flash the first question. Only once: the server sends the questions
  // again when the first answer has created a guest account. The server knows where a placement test goes on.
  useLayoutEffect(() => {
    if (loaded.current || isPlacement) return;
    loaded.current = true;
    setState(fromStore(questions, readText(key, 'sessionStorage'), seed));
  }, [questions, isPlacement, seed]);
  useEffect(() => {
    if (!loaded.current || (state === emptyRound && !touched.current)) return;
    writeText(key, toStore(questions, state, seed), 'sessionStorage');
  }, [questions, state, seed]);

  const change = (to: (before: RoundState) => RoundState) => {
    touched.current = true;
    setState(to);
  };
  // The stored round of an older release may also have answers that are not in the outbox yet.
  useEffect(() => {
    if (state.answers.every(({ kept }) => kept)) return;
    for (const [at, { id, given, sureness, correct, kept }] of state.answers.entries()) {
      if (kept) continue;
      const { quiz, history } = questions[at]!;
      // “I don’t know” is no guess and no mistake, so it stays out of the learner's calibration and cards.
      const input = { id, quizId: quiz.id, given, ...(!isDontKnow(given) && { sureness }) };
      if (isDontKnow(given)) void save({ kind: 'answer', input });
      else if (!quiz.sum) saveAnswer(input, correct, history?.seed);
      // Of a drill, only a miss is saved.
      else if (!correct) void save({ kind: 'miss', input: { kind: 'drill', id: quiz.id, seed: quiz.sum.seed } });
    }
    setState((before) => ({ ...before, answers: before.answers.map((one) => ({ ...one, kept: true })) }));
  }, [questions, state.answers]);

  if (!question) {
    if (isPlacement) return state.answers.every(({ kept }) => kept) && props.placementEnd;
    return (
      <>
        <RoundEnd
          questions={questions}
          state={state}
          focus={touched.current}
          round={props.round}
          nextLesson={props.nextLesson}
          forget={() => writeText(key, '', 'sessionStorage')}
        />
        {props.settings}
      </>
    );
  }
  const isAlone = !isPlacement && !props.round.ask && questions.length === 1;
  return (
    <>
      <AskedQuestion
        renewal={isAlone ? renewalOf(question) : null}
        key={question.quiz.id}
        question={question}
        place={place}
        of={questions.length}
        answer={state.explaining ? (state.answers[place] ?? null) : null}
        focus={touched.current}
        isPlacement={isPlacement}
        stopClock={ticking ? () => setTicking(false) : null}
        check={(answer) => change(({ answers }) => ({ answers: [...answers, answer], explaining: !isPlacement }))}
        next={() => change((before) => ({ ...before, explaining: false }))}
      />
      {!isPlacement && place === 0 && props.settings}
    </>
  );
}

type Renewal = { readonly words: string; readonly href: string };

type AskedProps = {
  readonly renewal: Renewal | null;
  readonly question: RoundQuestion;
  readonly place: number;
  readonly of: number;
  /** Null until the reader answers. */
  readonly answer: RoundAnswer | null;
  readonly focus: boolean;
  readonly isPlacement: boolean;
  /** Null where no clock runs. */
  readonly stopClock: (() => void) | null;
  readonly check: (answer: RoundAnswer) => void;
  readonly next: () => void;
};

function AskedQuestion({
  question,
  renewal,
  place,
  of,
  answer,
  focus,
  isPlacement,
  stopClock,
  check,
  next,
}: AskedProps) {
  const { quiz, history, paragraph } = question;
  const titleId = useId();
  const [chosen, setChosen] = useState<QuizResponse | null>(null);
  const [prompt, setPrompt] = useState('');
  const late = useRef(false);
  const title = useRef<HTMLHeadingElement>(null);
  const verdict = useRef<HTMLElement>(null);
  const form = useRef<HTMLFormElement>(null);
  const given = answer?.given ?? chosen;
  const answered = answer !== null;
  const isReady = given !== null && fitsQuestion(quiz, given);

  // A new question is read from its title; after the verdict, the main button is at hand.
  useEffect(() => {
    // “Quiz me” loads a new page, where nothing has the focus. The reader may have scrolled already.
    if (!focus && document.activeElement === document.body) title.current?.focus({ preventScroll: true });
    if (!focus) return;
    if (!answered) {
      window.scrollTo(0, 0);
      return title.current?.focus();
    }
    form.current?.querySelector<HTMLElement>('[data-enter]')?.focus({ preventScroll: true });
    verdict.current?.scrollIntoView({ block: 'nearest' });
  }, [focus, answered]);

  function submit(fields: HTMLFormElement): void {
    if (answered) next();
    else if (isReady) {
      const sureness = surenessIn(new FormData(fields));
      check({ id: newId(), given, sureness, correct: isRight(question, given), late: late.current, kept: false });
    } else setPrompt(askForAnswer(quiz, fields));
  }

  function pass(): void {
    check({ id: newId(), given: dontKnow, sureness: notStated, correct: false, late: false, kept: false });
  }

  const onward = place + 1 === of ? 'See the result' : 'Continue';
  return (
    <QuestionFrame
      quiz={quiz}
      place="round"
      hasKeys
      prompt={isReady ? '' : prompt}
      verdictRef={verdict}
      titleId={titleId}
      titleRef={title}
      above={
        <p className="mb-2 flex min-h-11 flex-wrap items-center justify-between gap-x-6 text-sm text-muted">
          <span className="tabular-nums">
            Question {place + 1} of {of}
          </span>
          {stopClock && answered && <span className="flex min-h-11 items-center">The clock is paused</span>}
          {stopClock && !answered && (
            <RoundClock
              limit={limitOf(quiz)}
              stop={stopClock}
              over={() => {
                late.current = true;
              }}
            />
          )}
        </p>
      }
      verdict={
        answer && { right: answer.correct, words: verdictWords(quiz, answer.given, answer.correct, remarkOn(answer)) }
      }
    >
      <form
        ref={form}
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          submit(event.currentTarget);
        }}
      >
        {history ? (
          <HistoryAnswer
            history={history}
            chosen={Array.isArray(given) ? ((given as readonly number[])[1] ?? null) : null}
            answered={answered}
            choose={(option) => setChosen([history.seed, option])}
            titleId={titleId}
          />
        ) : (
          <AnswerFields quiz={quiz} given={given} answered={answered} choose={setChosen} titleId={titleId} />
        )}
        {answered ? (
          <p className="mt-4 text-[0.9375rem] text-muted">
            From <Link href={paragraph.href}>{paragraph.title}</Link>
            {quiz.kind === 'predict' && quiz.demo && (
              <>
                . <Link href={`/demos/${quiz.demo}`}>Run it and see</Link>
              </>
            )}
          </p>
        ) : (
          <SurenessChoice />
        )}
        <div
          className="contents"
          onClickCapture={pressOnce.onClickCapture}
          // One Enter too many would leave the result unread.
          onKeyDownCapture={answered && place + 1 === of ? pressOnce.onKeyDownCapture : undefined}
        >
          <Actions>
            {renewal && answered ? (
              <a href={renewal.href} data-enter="" className={`${buttonClass('primary')} ${mainButtonClass}`}>
                {renewal.words}
              </a>
            ) : (
              <Button type="submit" variant="primary" data-enter="" className={`${mainButtonClass} sm:min-w-44`}>
                {isPlacement ? 'Next' : answered ? onward : 'Check'}
                <EnterHint />
              </Button>
            )}
            {renewal && !answered && (
              <a href={renewal.href} className="inline-flex min-h-11 items-center text-sm">
                {renewal.words}
              </a>
            )}
            {isPlacement && (
              <Button className="min-h-13" onClick={pass}>
                I don’t know
              </Button>
            )}
          </Actions>
        </div>
      </form>
      <EnterClicksMainButton />
    </QuestionFrame>
  );
}

/** A drill or a history that is played alone leads to the same question with fresh numbers, and needs no result. */
function renewalOf({ quiz, history }: RoundQuestion): Renewal | null {
  if (quiz.sum) return { words: 'New numbers', href: drillAddress(quiz.id, quiz.sum.nextSeed) };
  return history && { words: 'Another history', href: historyAddress(quiz.id) };
}

function remarkOn({ correct, sureness }: RoundAnswer): string {
  if (correct) return sureness === 1 ? ', though you guessed' : '';
  return sureness === 3 ? ', and you were certain' : '';
}
