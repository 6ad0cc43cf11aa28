// The two screens that only a mock has: the facts that the learner did not ask for, and the changed constraint.
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, Heading, MainButton } from '#components/ui/screen.tsx';
import { changeId, type Mock } from '#lib/practice/interview/mock.ts';
import { rightOption } from '#lib/practice/interview/options.ts';
import { decidingFacts } from '#lib/practice/mock/facts.ts';
import { FactList } from '../interviewer/fact-list.tsx';
import { NextButton } from './findings-screen.tsx';
import { MainTest } from './test-question.tsx';
import type { LiveInterview } from './use-interview.ts';

type Props = { live: LiveInterview; mock: Mock };

/** Like a real interviewer, it does not say what the design lacks. A test would give a follow-up's answer away. */
export function MockFindingsScreen({ live, mock }: Props) {
  const unasked = decidingFacts(mock.facts, 'no');
  return (
    <>
      <Heading>{unasked.length > 0 ? 'What you did not ask' : 'You had the facts that matter'}</Heading>
      <p className="mt-2 mb-6 text-lg text-muted">
        {unasked.length > 0 ? 'The design depends on these facts.' : 'Your result comes at the end.'}
      </p>
      {unasked.length > 0 && <FactList facts={unasked} />}
      <Actions>
        <NextButton live={live} />
      </Actions>
    </>
  );
}

export function ChangeScreen({ live: { press }, mock: { change, picked } }: Props) {
  const [right = '', ...wrong] = change.options.map(({ title }) => title);
  const next = () => press({ kind: 'next' });
  const explained = picked === undefined ? [] : [...new Set([picked, rightOption])];
  return (
    <>
      <Heading isLong>{change.suppose}</Heading>
      <div className="mt-5">
        <MainTest
          gap={{ id: changeId, ask: 'Which design fits now?', right, wrong }}
          turn={{ picks: picked === undefined ? {} : { [changeId]: picked } }}
          onPick={(id, option) => press({ kind: 'pick', id, option })}
          onSkip={next}
          next={<MainButton onClick={next}>Attack my design</MainButton>}
        >
          {explained.map((option) => (
            <p key={option} className="mt-3 font-serif text-[1.0625rem]">
              <b className="font-sans text-[0.9375rem] font-medium">
                {option === rightOption ? 'Why the right one fits.' : 'Why yours fails.'}
              </b>{' '}
              <InlineCode text={change.options[option]!.why} />
            </p>
          ))}
          <p className="mt-3 text-sm text-muted">The attack goes back to the first facts.</p>
        </MainTest>
      </div>
    </>
  );
}
