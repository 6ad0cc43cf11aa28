// The top of a mock's result: the level reached, the one thing to fix first, and how each part went.

import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading } from '#components/ui/screen.tsx';
import type { Mock } from '#lib/practice/interview/mock.ts';
import { verdictOf } from '#lib/practice/interview/verdict.ts';
import { describeVerdict, inWords, levelNames } from '#lib/practice/interview/wording.ts';
import { describeCode } from '#lib/practice/mock/code-review.ts';
import { decidingFacts } from '#lib/practice/mock/facts.ts';
import {
  attackOutcome,
  changeOutcome,
  describeLast,
  fixFirst,
  type MockSummary,
  summaryOf,
} from '#lib/practice/mock/report.ts';
import { FactList } from '../interviewer/fact-list.tsx';
import type { LiveInterview } from './use-interview.ts';

const changeWords = { right: 'Right design', wrong: 'Wrong design', skipped: 'Skipped' } as const;
const attackWords = {
  held: 'Your design held',
  mended: 'Broke, then mended',
  picked: 'Held, but you picked the design instead of saying it',
  broken: 'Your design broke',
  skipped: 'Not tested',
} as const;

const describeAsking = ({ asked, deciding }: MockSummary): string => `${asked} of ${deciding} key facts`;

type Props = { live: LiveInterview; mock: Mock; last: MockSummary | undefined };

export function MockReport({ live: { rubric, interview }, mock, last }: Props) {
  const now = summaryOf(rubric, interview, mock);
  const verdict = verdictOf(rubric, interview);
  const fix = fixFirst(rubric, interview, mock);
  const hints = decidingFacts(mock.facts, 'hinted').length;
  const help = verdict.prompts > 0 ? `, with ${inWords(verdict.prompts, 'prompt')}` : '';
  const rows = [
    ['You asked for', `${describeAsking(now)}${hints > 0 ? `, and took ${inWords(hints, 'hint')}` : ''}`],
    ['Your design', `${describeVerdict({ ...verdict, isBroken: false })}${help}`],
    ['The change', changeWords[changeOutcome(mock)]],
    ['The attack', attackWords[attackOutcome(rubric, interview)]],
    ...(mock.code ? [['The code', describeCode(mock.code)]] : []),
    ...(last ? [['Last mock', describeLast(last)]] : []),
  ];
  return (
    <div className="mb-8 max-w-[46rem]">
      <Heading>{now.level ? `Level reached: ${levelNames[now.level].toLowerCase()}` : 'No level reached yet'}</Heading>
      <p className="mt-2 mb-5 text-lg text-muted">{mock.prompt}</p>
      {fix && (
        <section aria-labelledby="fix-first" className="mb-3 border-t border-ink pt-3">
          <h2 id="fix-first" className="text-[0.9375rem] font-[600]">
            Fix first
          </h2>
          <p className="mt-1 font-serif text-[1.1875rem]/[1.5]">
            <InlineCode text={fix.text} />
          </p>
          <Anchor href={fix.href} className="inline-block py-3 text-sm">
            {fix.link}
          </Anchor>
        </section>
      )}
      <dl data-verdict="" className="text-[0.9375rem]">
        {rows.map(([name, value]) => (
          <div key={name} className="grid grid-cols-[6.5rem_1fr] gap-x-4 border-t border-line py-2">
            <dt className="text-muted">{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <details className="border-t border-line">
        <summary className="cursor-pointer py-3 text-[0.9375rem] text-muted">All the facts</summary>
        <FactList facts={mock.facts} />
      </details>
      <Anchor href={mock.wizardHref} className="inline-block py-3 text-sm">
        Open the wizard with these facts
      </Anchor>
    </div>
  );
}
