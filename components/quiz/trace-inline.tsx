'use client';
// A question about a generated run. The server draws the first run; “Another history” generates the next one in the
// page, from a seed that its link repeats. A run that the reader answered on an earlier visit is replaced.
import Link from 'next/link';
import { useEffect, useId, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { useTask } from '#components/ui/lesson-screen.ts';
import { useMe } from '#lib/browser/me.ts';
import { newId } from '#lib/browser/storage/id.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { historyAddress } from '#lib/quiz/address.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import type { TraceQuestion } from '#lib/quiz/trace-question.ts';
import { askForAnswer } from './ask-for-answer.ts';
import { HistoryAnswer } from './history-answer.tsx';
import { QuestionFrame } from './question-frame.tsx';
import { saveAnswer } from './save-answer.ts';

type Props = {
  readonly quiz: Quiz;
  /** The history that the page came with. */
  readonly first: TraceQuestion;
  readonly scenario: Scenario;
  readonly lesson: string;
};

export function TraceInline({ quiz, first, scenario, lesson }: Props) {
  const me = useMe(lesson);
  const [history, setHistory] = useState(first);
  const [chosen, setChosen] = useState<number | null>(null);
  const [answered, setAnswered] = useState(false);
  const [making, setMaking] = useState<'idle' | 'busy' | 'failed'>('idle');
  const [prompt, setPrompt] = useState('');
  const titleId = useId();
  const section = useRef<HTMLElement>(null);
  const verdict = useRef<HTMLElement>(null);
  const title = useRef<HTMLHeadingElement>(null);
  const form = useRef<HTMLFormElement>(null);
  const touched = useRef(false);
  const press = (): void => form.current?.requestSubmit();
  const isInBar = useTask(answered ? null : { words: 'Check', press, skip: { words: 'Skip the question' } });

  // Replaces a question that was answered on an earlier visit, if it is still below the screen.
  const answeredBefore = me?.answers.some(({ quizId }) => quizId === quiz.id) === true;
  useEffect(() => {
    const top = section.current?.getBoundingClientRect().top ?? 0;
    if (answeredBefore && !touched.current && top > window.innerHeight) void makeAnother();
  });

  async function makeAnother(): Promise<boolean> {
    touched.current = true;
    setMaking('busy');
    try {
      // This includes the engine, so it is fetched only when the reader wants another history.
      const { traceQuestion } = await import('#lib/quiz/trace-question.ts');
      const [seed] = crypto.getRandomValues(new Uint32Array(1));
      const made = traceQuestion(scenario, history, (seed ?? 0) % 1_000_000);
      if (!made) throw new Error('no history');
      setHistory(made);
      setChosen(null);
      setAnswered(false);
      setPrompt('');
      setMaking('idle');
      return true;
    } catch {
      setMaking('failed');
      return false;
    }
  }

  async function another() {
    // The run is below the question, so the reader continues there.
    if (await makeAnother()) title.current?.focus();
  }

  useEffect(() => {
    if (answered) verdict.current?.focus();
  }, [answered]);

  return (
    <QuestionFrame
      quiz={quiz}
      place="lesson"
      hasKeys={isInBar !== null}
      titleId={titleId}
      verdict={answered ? { right: chosen === history.right } : null}
      prompt={chosen === null ? prompt : ''}
      sectionRef={section}
      titleRef={title}
      verdictRef={verdict}
    >
      <form
        ref={form}
        onSubmit={(event) => {
          event.preventDefault();
          if (answered) return;
          if (chosen === null) return setPrompt(askForAnswer(quiz, event.currentTarget));
          touched.current = true;
          setAnswered(true);
          const input = { id: newId(), quizId: quiz.id, given: [history.seed, chosen] };
          saveAnswer(input, chosen === history.right, history.seed);
        }}
      >
        <HistoryAnswer
          key={history.seed}
          history={history}
          chosen={chosen}
          answered={answered}
          titleId={titleId}
          choose={(option) => {
            touched.current = true;
            setChosen(option);
          }}
        />
        <p className="mt-3 flex flex-wrap items-center gap-x-5 gap-y-2">
          {!answered && (
            // Enter in a field submits only a form that has a button.
            <Button type="submit" size="small" className={isInBar ? 'hidden!' : ''}>
              Check
            </Button>
          )}
          <Button
            variant={answered ? 'quiet' : 'plain'}
            size="small"
            className={answered ? '' : 'px-0!'}
            onClick={another}
            disabled={making === 'busy'}
          >
            Another history
          </Button>
          <Link href={historyAddress(quiz.id, history.seed)} prefetch={false} className="text-sm">
            Link to this one
          </Link>
          <span role="status" className="text-sm text-muted">
            {making === 'failed' && 'The next history could not be loaded. Try again.'}
          </span>
        </p>
      </form>
    </QuestionFrame>
  );
}
