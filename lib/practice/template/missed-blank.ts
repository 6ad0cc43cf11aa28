// How a blank of the template is named when it is missed.
import type { Miss } from '#lib/cards/miss.ts';
import type { Filling } from './template.ts';
import { type Blank, type BlankOption, blanksIn, type WholeAnswer } from './whole-answer.ts';

/** Each tool has blanks of its own. Only the first blank, which asks for the tool, is shared. */
export const missOfBlank = (questionId: string, answer: WholeAnswer, { name }: Blank): Miss => ({
  kind: 'blank',
  id: name === 'lock' ? name : `${answer.id}-${name}`,
  of: questionId,
});

type BlankInAnswer = { readonly answer: WholeAnswer; readonly blank: Blank };

/** Each blank of a question once. */
export const allBlanksIn = (answers: readonly WholeAnswer[]): readonly BlankInAnswer[] =>
  answers.flatMap((answer, at) =>
    blanksIn(answer).flatMap((blank) => (blank.name === 'lock' && at > 0 ? [] : { answer, blank })),
  );

type MissedBlank = { readonly miss: Miss; readonly pick: BlankOption };

/** Each with its first flawed pick. */
export const missedBlanksIn = (questionId: string, { answer, asked }: Filling): readonly MissedBlank[] =>
  asked.flatMap(({ blank, misses: [pick] }) => (pick ? { miss: missOfBlank(questionId, answer, blank), pick } : []));
