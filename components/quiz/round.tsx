'use client';
// A round of mixed questions, one at a time. The lesson of a question is named only in the result, since it would
// give part of it away. The page judges the answers and saves them in the background. The placement test is a
// round without verdicts: it asks what was not taught yet, so it explains nothing.
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { type Piece, RoundHead } from '#components/question/round-head.tsx';
import { showProgress } from '#lib/browser/evening.ts';
import { save } from '#lib/browser/save.ts';
import { readText, writeText } from '#lib/browser/storage/local-store.ts';
import type { RoundAddress } from '#lib/quiz/address.ts';
import { isDontKnow } from '#lib/quiz/quiz.ts';
import {
  emptyRound,
  fromStore,
  questionIndexOf,
  type RoundAnswer,
  type RoundQuestion,
  type RoundState,
  toStore,
} from '#lib/quiz/round-state.ts';
import { AskedQuestion } from './asked-question.tsx';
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

type Props = { readonly questions: readonly RoundQuestion[]; readonly about: string } & (
  | Mixed
  | { readonly placementEnd: ReactNode; readonly answeredBefore: number }
);

export function Round(props: Props): ReactNode {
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
      const input = { id, quizId: quiz.id, given };
      // Nothing was taught before the placement test, so “I don’t know” opens no mistake there.
      if (isPlacement && isDontKnow(given)) void save({ kind: 'answer', input });
      else if (!quiz.sum) saveAnswer({ ...input, sureness }, correct, history?.seed);
      // Of a drill, only a miss is saved.
      else if (!correct) void save({ kind: 'miss', input: { kind: 'drill', id: quiz.id, seed: quiz.sum.seed } });
    }
    setState((before) => ({ ...before, answers: before.answers.map((one) => ({ ...one, kept: true })) }));
  }, [questions, state.answers, isPlacement]);

  const answered = state.answers.length / questions.length;
  useEffect(() => showProgress('quiz', answered), [answered]);

  const earlier = Array<Piece>(isPlacement ? props.answeredBefore : 0).fill('done');
  const pieces = [...earlier, ...questions.map((_, at) => pieceOf(state.answers[at], at === place, isPlacement))];
  const head = (
    <RoundHead
      name={isPlacement ? 'Placement' : 'Quiz'}
      about={props.about}
      place={
        question && (
          <>
            <span className="sr-only">Question </span>
            {`${earlier.length + place + 1} of ${pieces.length}`}
          </>
        )
      }
      pieces={pieces}
      isOver={!question}
    />
  );
  const end = isPlacement ? (
    state.answers.every(({ kept }) => kept) && props.placementEnd
  ) : (
    <RoundEnd
      questions={questions}
      state={state}
      focus={touched.current}
      round={props.round}
      nextLesson={props.nextLesson}
      forget={() => writeText(key, '', 'sessionStorage')}
    />
  );
  return (
    <>
      {head}
      {question ? (
        <AskedQuestion
          key={question.quiz.id}
          question={question}
          answer={state.explaining ? (state.answers[place] ?? null) : null}
          focus={touched.current}
          isLast={place + 1 === questions.length}
          isOnly={!isPlacement && !props.round.ask && questions.length === 1}
          isPlacement={isPlacement}
          asksSureness={isPlacement || props.round.sure === true}
          stopClock={ticking ? () => setTicking(false) : null}
          check={(answer) => change(({ answers }) => ({ answers: [...answers, answer], explaining: !isPlacement }))}
          next={() => change((before) => ({ ...before, explaining: false }))}
        />
      ) : (
        end
      )}
      {!isPlacement && (state.answers.length === 0 || !question) && props.settings}
    </>
  );
}

function pieceOf(answer: RoundAnswer | undefined, isShown: boolean, isPlacement: boolean): Piece {
  if (!answer) return isShown ? 'now' : 'open';
  if (isPlacement) return 'done';
  return answer.correct ? 'right' : 'wrong';
}
