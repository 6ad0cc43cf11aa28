'use client';
// One question of a lesson. The page judges the answer at once and explains every option; the answer is saved in the
// background.
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { useTask } from '#components/ui/lesson-screen.ts';
import { pressOnce } from '#components/ui/press-once.ts';
import { keyOf } from '#components/ui/shortcut.ts';
import { useMe } from '#lib/browser/me.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { fitsQuestion, isCorrect, type Quiz, type QuizResponse, verdictWords } from '#lib/quiz/quiz.ts';
import { AnswerFields } from './answer-fields.tsx';
import { askForAnswer, firstControl } from './ask-for-answer.ts';
import { QuestionFrame } from './question-frame.tsx';
import { saveAnswer } from './save-answer.ts';

/** `children` show once it is answered. */
export function QuizInline({ quiz, lesson, children }: { quiz: Quiz; lesson: string; children?: ReactNode }) {
  const me = useMe(lesson);
  const savedAnswer = me?.answers.find((answer) => answer.quizId === quiz.id)?.given;
  const [chosen, setChosen] = useState<QuizResponse | null>(null);
  /** `undefined`: nothing checked in this visit, so the saved answer is shown; `null`: trying again. */
  const [checked, setChecked] = useState<QuizResponse | null | undefined>(undefined);
  const [prompt, setPrompt] = useState('');
  const titleId = useId();
  const verdict = useRef<HTMLElement>(null);
  const fields = useRef<HTMLDivElement>(null);
  const answer = checked === undefined ? (savedAnswer ?? null) : checked;
  const given = answer ?? chosen;
  const right = answer !== null && isCorrect(quiz, answer);
  const isReady = given !== null && fitsQuestion(quiz, given);

  // The pressed button is gone, so the focus moves to what replaced it. A saved answer that has only loaded takes no
  // focus.
  useEffect(() => {
    if (checked === undefined) return;
    if (checked === null) fields.current?.querySelector<HTMLElement>(firstControl)?.focus();
    else verdict.current?.focus();
  }, [checked]);

  function check() {
    if (answer !== null) return;
    if (!isReady) return setPrompt(askForAnswer(quiz, fields.current));
    setChecked(given);
    saveAnswer({ id: newId(), quizId: quiz.id, given }, isCorrect(quiz, given));
  }

  const isInBar = useTask(
    answer === null ? { words: 'Check', press: check, skip: { words: 'Skip the question' } } : null,
  );

  function tryAgain() {
    setChecked(null);
    setChosen(null);
    setPrompt('');
  }

  return (
    <QuestionFrame
      quiz={quiz}
      place="lesson"
      hasKeys={isInBar !== null}
      titleId={titleId}
      verdict={
        answer === null ? null : { right, words: verdictWords(quiz, answer, right), isOld: checked === undefined }
      }
      prompt={isReady ? '' : prompt}
      verdictRef={verdict}
      next={
        <Button variant="plain" size="small" data-whole-lesson="" className="px-0!" onClick={tryAgain}>
          Try again
        </Button>
      }
    >
      {/* Not a form: a browser lays out each form while the page loads, and a lesson has many questions. */}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys belong to the fields in it */}
      <div
        ref={fields}
        onKeyDown={(event) => {
          if (keyOf(event.nativeEvent) === 'Enter' && event.target instanceof HTMLInputElement) check();
        }}
      >
        <AnswerFields quiz={quiz} given={given} answered={answer !== null} choose={setChosen} titleId={titleId} />
        {answer === null && !isInBar && (
          <Button
            variant={isReady ? 'primary' : 'quiet'}
            size="small"
            className="mt-3 min-w-28"
            onClickCapture={pressOnce.onClickCapture}
            onClick={check}
          >
            Check
          </Button>
        )}
      </div>
      {answer !== null && (
        <div data-whole-lesson="" className="mt-3 min-h-9 pointer-coarse:min-h-11">
          {children}
        </div>
      )}
    </QuestionFrame>
  );
}
