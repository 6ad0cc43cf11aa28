// What follows a mock's verdict: the facts of its case, and more to look at. The interviewer can mishear, so this says
// only what it told, and never what the learner asked.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Mock } from '#lib/practice/interview/mock.ts';
import { askingInWords, keyFactCountsOf, untoldFactsOf } from '#lib/practice/mock/facts.ts';
import { Part } from '../part.tsx';
import { FactList } from './fact-list.tsx';

const linkClass = 'inline-block py-3 text-sm';

export function MockExtras({ mock, puzzle }: { mock: Mock; puzzle: string }): ReactNode {
  const { facts, race, twin, wizardHref, change, code } = mock;
  const { title, why } = change.options[0]!;
  const { told, all } = keyFactCountsOf(mock);
  const lists = [
    { heading: 'What the interviewer told you', facts: facts.filter(({ found }) => found !== 'no') },
    { heading: 'What else the interviewer knew', facts: untoldFactsOf(mock) },
  ].filter((list) => list.facts.length > 0);
  return (
    <>
      <Fold heading="The facts" note={`Told ${told} of ${all} key facts`} style={{ margin: 0 }}>
        <p>{askingInWords(mock)}</p>
        {lists.map((list) => (
          <Part key={list.heading} title={list.heading} className="mt-4">
            <FactList facts={list.facts} />
          </Part>
        ))}
        <p className="mt-2">
          {race && 'The prompt hid a race condition.'} {twin}
        </p>
        <Anchor href={wizardHref} className={linkClass}>
          Open the wizard with these facts
        </Anchor>
      </Fold>
      <Fold heading="Two more questions" note="Not scored" style={{ margin: 0 }}>
        <p className="font-serif text-lg">{change.suppose} What would you change?</p>
        <details>
          <summary className="w-fit cursor-pointer py-3 text-sm text-accent">Show a design that fits</summary>
          <p>
            <InlineCode text={`${title}. ${why}`} /> <Anchor href={`/lessons/${change.lesson}`}>Read about this</Anchor>
          </p>
        </details>
        <Anchor href={`/practice/code/${code?.exercise ?? puzzle}`} className={linkClass}>
          Find the bug in some code
        </Anchor>
      </Fold>
    </>
  );
}
