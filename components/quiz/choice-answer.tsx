'use client';
// Options to choose from: radio buttons if one is right, check boxes if several may be. Once checked, each option says
// why it is right or wrong. An evening shows that only for the right options and the chosen ones.
import { InlineCode } from '#components/ui/inline-code.tsx';
import { type Quiz, type QuizResponse, shownOrder } from '#lib/quiz/quiz.ts';
import { DigitHint, useOptionDigits } from './digit-keys.tsx';
import { OptionVerdict, optionTint } from './option-verdict.tsx';

export type AnswerProps = {
  readonly quiz: Quiz;
  readonly given: QuizResponse | null;
  readonly answered: boolean;
  readonly choose: (given: QuizResponse | null) => void;
  readonly titleId: string;
};

type Props = Omit<AnswerProps, 'quiz'> & { readonly quiz: Pick<Quiz, 'id' | 'kind' | 'options'> };

export function ChoiceAnswer({ quiz, given, answered, choose, titleId }: Props) {
  const fieldset = useOptionDigits();
  const several = quiz.kind === 'several';
  const chosen = Array.isArray(given) ? (given as readonly number[]) : [];
  function toggle(at: number) {
    if (!several) return choose([at]);
    choose(chosen.includes(at) ? chosen.filter((one) => one !== at) : [...chosen, at]);
  }

  return (
    <fieldset ref={fieldset} aria-labelledby={titleId} disabled={answered}>
      <ul className="list-none! space-y-0 pl-0!">
        {shownOrder(quiz).map((at, place) => {
          const option = quiz.options[at]!;
          const isChosen = chosen.includes(at);
          const tint = answered ? optionTint({ right: option.correct, chosen: isChosen }) : '';
          return (
            <li key={at} className={`mt-0! border-b border-line px-2 ${tint}`}>
              <label className="flex min-h-11 items-baseline gap-3 py-2">
                <DigitHint place={place} />
                <input
                  type={several ? 'checkbox' : 'radio'}
                  name={quiz.id}
                  checked={isChosen}
                  onChange={() => toggle(at)}
                  className="size-4 shrink-0 translate-y-0.5 accent-accent"
                />
                <span className={answered && option.correct ? 'font-[560]' : ''}>
                  <InlineCode text={option.text} />
                  {answered && <OptionVerdict right={option.correct} chosen={isChosen} several={several} />}
                </span>
              </label>
              {answered && option.why && (
                <p
                  data-whole-lesson={option.correct || isChosen ? undefined : ''}
                  className="pb-2 pl-7 text-[0.9375rem] text-muted sm:not-pointer-coarse:in-data-digits:pl-15"
                >
                  <InlineCode text={option.why} />
                </p>
              )}
            </li>
          );
        })}
      </ul>
    </fieldset>
  );
}
