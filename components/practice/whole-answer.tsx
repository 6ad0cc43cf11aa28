// A reviewed answer as text to read.
import { Fragment, type ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { type AnswerSentence, type Blank, isBlank, type WholeAnswer } from '#lib/practice/template/whole-answer.ts';

export const answerClass = 'font-serif text-[1.0625rem]/[1.55] wrap-anywhere lg:text-xl/[1.65]';

type ShowBlank = (blank: Blank) => ReactNode;

/** The right words of a blank. `isMissed`: the learner got them wrong or left them out. */
export function RightWords({ blank, isMissed = false }: { blank: Blank; isMissed?: boolean }): ReactNode {
  const words = <InlineCode text={blank.right.says} />;
  if (!isMissed) return words;
  return (
    <mark className="rounded-[2px] bg-wrong-soft box-decoration-clone font-[620] text-ink underline decoration-1 underline-offset-3 [&_code]:bg-transparent">
      {words}
      <span className="sr-only"> (you missed this)</span>
    </mark>
  );
}

export function Sentence({ parts, show }: { parts: AnswerSentence; show: ShowBlank }): ReactNode {
  return parts.map((part, at) => <span key={at}>{isBlank(part) ? show(part) : <InlineCode text={part} />}</span>);
}

type Props = { answer: Pick<WholeAnswer, 'paragraphs'>; show?: ShowBlank; className?: string };

export function AnswerText({
  answer,
  show = (blank) => <RightWords blank={blank} />,
  className = answerClass,
}: Props): ReactNode {
  return (
    <div className={`space-y-[0.6em] ${className}`}>
      {answer.paragraphs.map((sentences, place) => (
        <p key={place}>
          {sentences.map((parts, at) => (
            <Fragment key={at}>
              <Sentence parts={parts} show={show} />{' '}
            </Fragment>
          ))}
        </p>
      ))}
    </div>
  );
}
