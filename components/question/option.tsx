// One option: its box, its mark, and after the pick its verdict with the reason.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { VerdictMark } from '#components/ui/verdict.tsx';

/**
 * `chosen` is not judged. `right` and `wrong` judge the learner's pick. `answer` is the right option that they did not
 * pick, and `missed` is one of several such. `rest` is any other option of an answered question. `shown` is a step
 * of an order that the site has solved.
 */
export type OptionState = 'chosen' | 'right' | 'wrong' | 'answer' | 'missed' | 'rest' | 'shown';

export function judgedStateOf(isRight: boolean, isChosen: boolean, isSeveral = false): OptionState {
  if (isChosen) return isRight ? 'right' : 'wrong';
  if (!isRight) return 'rest';
  return isSeveral ? 'missed' : 'answer';
}

const verdicts: Partial<Record<OptionState, string>> = {
  right: 'Right.',
  wrong: 'Wrong.',
  answer: 'The answer.',
  missed: 'You missed this one.',
};

export const withCode = (text: ReactNode): ReactNode => (typeof text === 'string' ? <InlineCode text={text} /> : text);

/** `sign` is its key. */
export function OptionMark({ state, sign }: { state?: OptionState | undefined; sign?: string | undefined }): ReactNode {
  const isRight = state === 'right' || state === 'answer';
  return (
    <span aria-hidden="true" data-state={state} data-sign={state === 'missed' ? '!' : sign} className="option-mark">
      {(isRight || state === 'wrong') && <VerdictMark right={isRight} />}
    </span>
  );
}

export type OptionVerdict = {
  readonly state?: OptionState | undefined;
  /** In place of the usual word for its state. */
  readonly verdict?: string | undefined;
  readonly why?: ReactNode;
};

export const wordOf = ({ state, verdict }: OptionVerdict): string | undefined => verdict ?? (state && verdicts[state]);

/** Its child is the row that is pressed. */
export function Option({ state, verdict, why, children }: OptionVerdict & { children: ReactNode }): ReactNode {
  const word = wordOf({ state, verdict });
  const colour = state === 'wrong' || state === 'missed' ? 'text-wrong' : state === 'right' ? 'text-(--right)' : '';
  return (
    <li data-state={state} className="option">
      {children}
      {state && (word || why) && (
        <p>
          {word && <b className={`font-[600] ${colour}`}>{word}</b>} <span>{withCode(why)}</span>
        </p>
      )}
    </li>
  );
}
