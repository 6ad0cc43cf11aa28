// What a learner without a plan did last, with the one button that continues it.
import type { ReactNode } from 'react';
import { linkTo } from '#components/lessons/mark/next-task.tsx';
import { type Piece, Strip } from '#components/question/round-head.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import type { Card } from '#lib/cards/card.ts';
import { questionAndOptions } from '#lib/cards/gaps.ts';
import type { Continuation } from '#lib/progress/continuations.ts';

function piecesOf({ done, total }: NonNullable<Continuation['round']>): readonly Piece[] {
  const pieceOf = (isRight: boolean | null): Piece => (isRight === null ? 'done' : isRight ? 'right' : 'wrong');
  return Array.from({ length: total }, (_, at) => {
    if (at < done.length) return pieceOf(done[at] ?? null);
    return at === done.length ? 'now' : 'open';
  });
}

/** More would be cut off anyway. */
const maxQuestionLetters = 400;

function NextCard({ card }: { readonly card: Card }): ReactNode {
  const [question = ''] = questionAndOptions(card);
  return (
    <div className="card-stack mt-3 sm:mt-4">
      <div className="raised-sheet py-3 sm:px-7 sm:pt-5.5 sm:pb-8">
        <p className="text-[0.8125rem] text-muted sm:text-sm">Your next card</p>
        <p dir="auto" className="mt-1 line-clamp-3 font-serif text-xl/tight font-[600] wrap-anywhere sm:text-2xl/tight">
          <InlineCode text={question.slice(0, maxQuestionLetters)} />
        </p>
      </div>
    </div>
  );
}

export function Lead({ eyebrow, title, text, round, card }: Continuation): ReactNode {
  return (
    <header className="min-w-0">
      <p className="text-[0.8125rem] text-muted sm:text-sm">{eyebrow}</p>
      <h1 className="page-title mt-0.5 sm:mt-1">{title}</h1>
      {text && <p className="mt-1.5 font-serif text-[1.0625rem]/[1.35] sm:mt-2.5 sm:text-xl/[1.4]">{text}</p>}
      {round && (
        <p className="mt-2.5 sm:mt-4">
          <Strip pieces={piecesOf(round)} />
        </p>
      )}
      {/* The numbers of a sum change each time that it is asked. */}
      {card && card.kind !== 'sum' && <NextCard card={card} />}
    </header>
  );
}

export function ContinueButton({ href, button }: Continuation): ReactNode {
  const Link = linkTo(href);
  return (
    <p className="flex">
      <EnterClicksMainButton />
      <Link href={href} data-enter="" className={`${buttonClass('primary')} min-h-12.5 max-sm:grow sm:px-5.5`}>
        {button} <Kbd>enter</Kbd>
      </Link>
    </p>
  );
}
