'use client';
// A mock after its design: the usual conversation, with the learner's questions above it and a level as its verdict.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { keyFactsOf } from '#lib/practice/interview/fact-claims.ts';
import { isFormer } from '#lib/practice/interview/interview.ts';
import { isCredited } from '#lib/practice/mock/facts.ts';
import { formerResultsOf } from '#lib/practice/mock/former-level.ts';
import { levelHeadingOf, reportOf } from '#lib/practice/mock/report.ts';
import type { InterviewEnding } from '../interview/ending.tsx';
import { Conversation } from '../interview/interview.tsx';
import { type LiveInterview, type SavedInterview, useInterview } from '../interview/use-interview.ts';
import { FactList } from './fact-list.tsx';
import { KeyFacts } from './key-facts.tsx';
import { MockExtras } from './mock-extras.tsx';
import { QuestionLog } from './question-log.tsx';

type Props = { saved: SavedInterview; ending: InterviewEnding; puzzle: string };

export function MockInterview({ saved, ending, puzzle }: Props): ReactNode {
  const live = useInterview(saved);
  const mock = {
    opening: <Opening live={live} />,
    heading: levelHeadingOf(live.rubric, live.interview),
    report: <Report live={live} />,
    more: <MockExtras mock={live.interview.mock!} puzzle={puzzle} />,
  };
  return <Conversation live={live} ending={ending} mock={mock} />;
}

function Opening({ live }: { live: LiveInterview }): ReactNode {
  const { stage, mock, version } = live.interview;
  const { questions, facts } = mock!;
  const unasked = keyFactsOf(live.interview).filter(({ found }) => found !== 'asked');
  // The first “what if” assumes these facts, so they scroll into view before it.
  const isNews = version === 0 && !unasked.every(isCredited);
  return (
    <>
      {questions ? (
        <QuestionLog questions={questions} />
      ) : (
        <div className="mt-4">
          <FactList facts={facts.filter(({ found }) => found === 'asked')} />
        </div>
      )}
      <div data-failed={isNews ? '' : undefined}>
        {stage === 'end' || isFormer(live.interview) ? (
          <FactList facts={unasked.filter(({ found }) => !questions || found === 'no')} />
        ) : (
          <KeyFacts live={live} facts={unasked} />
        )}
      </div>
    </>
  );
}

function Report({ live }: { live: LiveInterview }): ReactNode {
  const { rubric, interview } = live;
  const facts = keyFactsOf(interview);
  return (
    <>
      <div aria-live="polite" className="space-y-1">
        {reportOf(rubric, interview).map((line, at) => (
          <p key={at}>
            {at === 0 && <b className="font-medium">Your design: </b>}
            {at === 1 && <b className="font-medium">Your asking: </b>}
            <InlineCode text={line} />
          </p>
        ))}
      </div>
      {isFormer(interview) ? (
        <p className="mt-1 text-muted">
          <InlineCode text={formerResultsOf(interview).join(' ')} />
        </p>
      ) : (
        <KeyFacts live={live} facts={facts.filter(({ found }) => found !== 'asked')} />
      )}
    </>
  );
}
