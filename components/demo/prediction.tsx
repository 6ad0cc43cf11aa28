'use client';
// Asks before it tells: the picture of a demo and its explanation stay folded until the reader has predicted the
// outcome. The fold also opens without script, for a search in the page, and in print.
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { DontKnow } from '#components/question/dont-know.tsx';
import { judgedStateOf } from '#components/question/option.tsx';
import { Options, type ShownOption } from '#components/question/options.tsx';
import { Prompt } from '#components/question/prompt.tsx';
import { Question } from '#components/question/question.tsx';
import { ComesBack } from '#components/sync/comes-back.tsx';
import { choosing, useTask } from '#components/ui/lesson-screen.ts';
import { save } from '#lib/browser/save.ts';
import { newId } from '#lib/browser/storage/id.ts';
import type { Posed } from '#lib/quiz/prediction.ts';
import { dontKnowWords, notKnown } from '#lib/quiz/quiz.ts';
import { notStated } from '#lib/quiz/sureness.ts';

/** `given` is null if the reader skipped the question. */
type Answer = { readonly given: string | null };

/** So that a reader who comes back from a demo's page is not asked again. */
const answers = new Map<string, Answer>();

type Props = { posed: Posed; name: string; children: ReactNode };

export function AskFirst({ posed, name, children }: Props): ReactNode {
  const key = `${posed.demo} ${posed.question}`;
  const [answer, setAnswer] = useState(() => answers.get(key));
  const box = useRef<HTMLElement>(null);
  const hasJustAnswered = useRef(false);
  const reveal = (given: string | null, movesFocus: boolean): void => {
    answers.set(key, { given });
    hasJustAnswered.current = movesFocus;
    setAnswer({ given });
  };
  useEffect(() => {
    if (!answer || !hasJustAnswered.current) return;
    // With the question at the top, its picture comes into view.
    box.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'start' });
  }, [answer]);
  const predict = (given: string): void => {
    reveal(given, true);
    const input = { id: newId(), demo: posed.demo, question: posed.question, given, sureness: notStated } as const;
    void save({ kind: 'prediction', input });
    if (given !== posed.right)
      void save({ kind: 'miss', input: { kind: 'prediction', id: posed.question, of: posed.demo } });
  };
  const [isPrompting, setPrompting] = useState(false);
  function pass(): void {
    reveal(null, false);
    // There is no result to scroll to.
    box.current?.focus({ preventScroll: true });
  }
  const skip = { words: 'Skip the prediction', press: pass };
  function prompt(): void {
    setPrompting(true);
    box.current?.scrollIntoView({ block: 'nearest' });
  }
  const isInBar = useTask(answer ? null : { ...choosing(prompt), skip }) !== null;
  return (
    <section ref={box} tabIndex={-1} aria-label={name} className="outline-none">
      {answer?.given !== null && (
        <Prediction {...{ posed, predict, isPrompting }} given={answer?.given} isAlone={isInBar} />
      )}
      <details
        open={answer !== undefined}
        suppressHydrationWarning
        onToggle={({ currentTarget, target }) => {
          if (target !== currentTarget || !currentTarget.open || answer) return;
          reveal(null, currentTarget.contains(document.activeElement));
        }}
      >
        <summary
          hidden={answer !== undefined || isInBar}
          className="flex min-h-11 w-fit list-none items-center font-sans text-sm text-accent hover:underline print:hidden [&::-webkit-details-marker]:hidden"
        >
          Skip the prediction
        </summary>
        {children}
      </details>
    </section>
  );
}

type AskedProps = {
  posed: Posed;
  given: string | undefined;
  isAlone: boolean;
  isPrompting: boolean;
  predict: (given: string) => void;
};

/** A prediction comes before its explanation, so a miss is not called wrong. */
function Prediction({ posed, given, isAlone, isPrompting, predict }: AskedProps): ReactNode {
  const options = posed.options.map(({ id, text }): ShownOption => {
    const state = given ? judgedStateOf(id === posed.right, id === given) : undefined;
    return {
      id,
      text,
      state,
      why: id === posed.right ? posed.told : id === given && 'The demo below shows why.',
      verdict: state === 'wrong' ? 'That is not what happens.' : undefined,
    };
  });
  return (
    <Question
      title={posed.ask}
      heading="h3"
      lead={isPrompting && !given ? <Prompt /> : given === notKnown ? dontKnowWords : 'Predict'}
      isAnswered={given !== undefined}
      className={`print:hidden ${given ? 'mb-4' : ''}`}
    >
      <Options options={options} onPick={predict} isAlone={isAlone}>
        {!given && <DontKnow onPress={() => predict(notKnown)} isAlone={isAlone} />}
      </Options>
      {given && given !== posed.right && (
        <p className="mt-2 text-sm text-muted">
          <ComesBack ids={[posed.demo]} />
        </p>
      )}
    </Question>
  );
}
