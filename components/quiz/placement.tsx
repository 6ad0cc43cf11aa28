'use client';
// The placement test and its result. The result comes from the server, so it is what the plan will use.
import { useRouter } from 'next/navigation';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { RoundHead } from '#components/question/round-head.tsx';
import { useOutboxState } from '#components/sync/use-save.ts';
import { buttonClass } from '#components/ui/button.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { showsKnowledge } from '#lib/quiz/placement.ts';
import { answersTo, type RoundAnswer, type RoundQuestion } from '#lib/quiz/round-state.ts';
import { Round } from './round.tsx';

type Props = { readonly questions: readonly RoundQuestion[]; readonly saved: readonly RoundAnswer[] };

const about = 'Skip what you know';

export function Placement({ questions, saved }: Props): ReactNode {
  const title = useRef<HTMLHeadingElement>(null);
  const answers = answersTo(questions, saved);
  const known = answers.filter(showsKnowledge).length;
  const isOver = answers.length === questions.length;
  const [wasTakenBefore] = useState(isOver);
  useEffect(() => {
    if (isOver && !wasTakenBefore) title.current?.focus();
  }, [isOver, wasTakenBefore]);

  if (!isOver) {
    return (
      <>
        <Round questions={questions} saved={saved} about={about} placementEnd={<Saving />} />
        <p className="mt-3 text-sm text-muted">
          Your plan skips what you get right, unless you mark it as a guess. A wrong answer comes back in your cards.
        </p>
      </>
    );
  }
  return (
    <div>
      <RoundHead name="Placement" about={about} />
      <h2 ref={title} tabIndex={-1} className="question-title">
        {known === 0 ? 'Your plan teaches every topic' : `Your plan skips ${known} of ${questions.length} topics`}
      </h2>
      <p className="mt-2 font-serif text-lg/snug">
        {known === 0
          ? 'It starts with the basics.'
          : 'Cards check what you skip. If you miss one, its topic comes back.'}
      </p>
      {wasTakenBefore && (
        <p className="mt-2 text-muted">You have answered these questions. Only first answers count.</p>
      )}
      <HomeLink />
    </div>
  );
}

/** Asks for the result once the server has every answer. */
function Saving(): ReactNode {
  const router = useRouter();
  const { waiting, trouble } = useOutboxState();
  useEffect(() => {
    if (waiting === 0) router.refresh();
  }, [waiting, router]);
  return (
    <div>
      <p role="status">{trouble ? 'Your plan will use your answers once they are sent.' : 'Saving your answers…'}</p>
      {trouble && <HomeLink />}
    </div>
  );
}

/** Loads the whole page, since the router may hold a plan from before the test. */
function HomeLink(): ReactNode {
  return (
    <Actions>
      <a href="/" className={`${buttonClass('primary')} ${mainButtonClass}`}>
        Go to your plan
      </a>
    </Actions>
  );
}
