// The questions that the learner has tried. One that is ready has a sentence of theirs, and any other its next step.
import type { ReactNode } from 'react';
import { standingColours } from '#components/practice/chooser/question-list.tsx';
import { Mark } from '#components/practice/verdict/parts.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { standingOf } from '#lib/progress/answer-state.ts';
import { answerHrefOf } from '#lib/progress/next-steps.ts';
import type { Answer } from '#lib/progress/readiness.ts';
import { FoldedList } from './folded-list.tsx';

const marksInOrder = ['right', 'half', 'fix', 'none'];

/** With the interview today or tomorrow, no day is left for another answer. Only the sentence to say is of use. */
type RowProps = { readonly answer: Answer; readonly isImminent: boolean };

function Note({ answer, isImminent }: RowProps): ReactNode {
  const { mark, word, next } = standingOf(answer);
  const { gap, said } = answer.last ?? {};
  if (mark === 'right' && said)
    return (
      <>
        <span className="mt-0.5 line-clamp-4 font-serif text-base/[1.35] wrap-anywhere sm:text-[1.0625rem]/[1.35]">
          “<span data-own-words="">{said}</span>”
        </span>
        <small className="text-muted">Ready: you answered it on two days, and confirmed this sentence</small>
      </>
    );
  const words = gap ? `${gap.flaw ? 'Fix' : 'Add'} ${gap.topic}` : next && !isImminent ? `${word}: ${next}` : word;
  return (
    <>
      <small className={standingColours[mark]}>{words}</small>
      {gap && isImminent && (
        <small className="text-muted">
          Say: “<InlineCode text={gap.advice} />”
        </small>
      )}
    </>
  );
}

function Row({ answer, isImminent }: RowProps): ReactNode {
  const { question, last, unfinished } = answer;
  const href = (!unfinished && last?.opinionHref) || answerHrefOf(question, answer);
  return (
    <Anchor href={href} className="list-row items-start py-3">
      <Mark kind={standingOf(answer).mark} className="-mt-px" />
      <span className="min-w-0">
        <b className="block font-[600]">{question.title}</b> <Note answer={answer} isImminent={isImminent} />
      </span>
    </Anchor>
  );
}

type Props = { readonly answers: readonly Answer[]; readonly isImminent: boolean };

export function AnswerList({ answers, isImminent }: Props): ReactNode {
  const rankOf = (answer: Answer): number => marksInOrder.indexOf(standingOf(answer).mark);
  const rows = answers
    .toSorted((one, two) => rankOf(one) - rankOf(two) || two.at - one.at)
    .map((answer) => (
      <li key={answer.question.id}>
        <Row answer={answer} isImminent={isImminent} />
      </li>
    ));
  return <FoldedList rows={rows} />;
}
