// A question with one right option, for a miss that was no question of the quiz.
import type { MissedQuestion } from '#lib/quiz/question-card.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';

/** `place` is `lesson#anchor`. */
export type Choice = Pick<Quiz, 'question' | 'options'> &
  Partial<Pick<Quiz, 'depth' | 'code'>> &
  Pick<MissedQuestion, 'blankNumber'> &
  Readonly<Record<'situation' | 'remember' | 'place', string>>;
