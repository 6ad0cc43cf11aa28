'use client';
// The fields that a question of each kind is answered with. The answers to a history are history-answer.tsx.
import { type AnswerProps, ChoiceAnswer } from './choice-answer.tsx';
import { NumberAnswer } from './number-answer.tsx';
import { OrderAnswer } from './order-answer.tsx';

export function AnswerFields(props: AnswerProps) {
  const { quiz, answered } = props;
  if (quiz.kind === 'order') return <OrderAnswer {...props} />;
  // Another key for the next try, so that its field is empty again.
  if (quiz.kind === 'number' || quiz.kind === 'drill') return <NumberAnswer key={`${answered}`} {...props} />;
  return <ChoiceAnswer {...props} />;
}
