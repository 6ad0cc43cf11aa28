// The key facts for which the interviewer heard no question. It can mishear, so the learner can claim each one.
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { possibleClaimsOf } from '#lib/practice/interview/fact-claims.ts';
import type { FactClaim, MockFact } from '#lib/practice/interview/mock.ts';
import { topicWords } from '#lib/practice/mock/wording.ts';
import { SentencePicker } from '../interview/self-check.tsx';
import type { LiveInterview } from '../interview/use-interview.ts';

const claimWords: Readonly<Record<FactClaim['source'], string>> = {
  question: 'You say you asked it',
  design: 'You say your design states it',
  repair: 'You say your repair states it',
};

function statusOf({ isStated, claimed, found }: MockFact): string {
  if (isStated) return 'Counted: your design states it.';
  if (claimed) return `${claimWords[claimed.source]}: “${claimed.text}”`;
  return found === 'hinted' ? 'You got this as a hint.' : 'I did not hear you ask.';
}

export function KeyFacts({ live, facts }: { live: LiveInterview; facts: readonly MockFact[] }): ReactNode {
  return (
    <ul aria-label="Key facts" className="mt-2 empty:hidden">
      {facts.map((fact) => (
        <KeyFact key={fact.topic} live={live} fact={fact} />
      ))}
    </ul>
  );
}

function KeyFact({ live: { interview, press }, fact }: { live: LiveInterview; fact: MockFact }): ReactNode {
  const { topic, text, isStated, claimed } = fact;
  const status = useRef<HTMLParagraphElement>(null);
  const [opened, open] = useState<string>();
  const possible = possibleClaimsOf(interview);
  const offers = [
    {
      name: 'I asked this',
      legend: 'Tap your question.',
      claims: possible.filter(({ source }) => source === 'question'),
    },
    {
      name: 'My design says it',
      legend: 'Tap the sentence.',
      claims: possible.filter(({ source }) => source !== 'question'),
    },
  ].filter(({ claims }) => claims.length > 0 && !claimed && !isStated);
  const offer = offers.find(({ name }) => name === opened);

  function claim(next: FactClaim | null): void {
    press({ kind: 'claim-fact', topic, claimed: next });
    open(undefined);
    // The pressed button disappears.
    status.current?.focus();
  }

  return (
    <li className="border-t border-line py-2.5">
      <p className="text-sm font-medium">Key fact: {topicWords[topic].question}</p>
      <p className="font-serif text-[1.0625rem] sm:text-[1.1875rem]">{text}</p>
      <p ref={status} tabIndex={-1} aria-live="polite" className="text-sm text-muted outline-none wrap-anywhere">
        {statusOf(fact)}
      </p>
      <div className="mt-1.5 flex flex-wrap gap-2 empty:hidden" {...pressOnce}>
        {offers.map(({ name }) => (
          <Button
            key={name}
            size="small"
            aria-expanded={name === opened}
            onClick={() => open(name === opened ? undefined : name)}
          >
            {name}
          </Button>
        ))}
        {claimed && !isStated && (
          <Button size="small" onClick={() => claim(null)}>
            Undo
          </Button>
        )}
      </div>
      {offer && (
        <SentencePicker legend={offer.legend} sentences={offer.claims} onPick={(at) => claim(offer.claims[at]!)} />
      )}
    </li>
  );
}
