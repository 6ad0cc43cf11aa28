'use client';
// The learner's response to a quiz question, until it is submitted. One press submits a single choice.
import { type RefObject, useRef, useState } from 'react';
import { dontKnow, fitsQuestion, type Quiz, type QuizResponse } from '#lib/quiz/quiz.ts';

export type OpenResponse = {
  readonly section: RefObject<HTMLElement | null>;
  readonly chosen: QuizResponse | null;
  readonly isOnePress: boolean;
  readonly isReady: boolean;
  /** What to do, after Check was pressed without an answer. */
  readonly prompt: string;
  readonly choose: (given: QuizResponse | null) => void;
  readonly check: () => void;
  /** Submits “I don’t know”, whatever is chosen. */
  readonly pass: () => void;
};

const isSingleChoice = ({ kind }: Quiz): boolean => ['single', 'predict', 'trace'].includes(kind);

/** Shows the fields, and returns what to do. A number field has its own message. */
function askForAnswer({ kind }: Quiz, section: Element | null): string {
  if (section?.querySelector<HTMLInputElement>('input:invalid')?.reportValidity() === false) return '';
  // An option that answers at once gets no focus, or one more Enter would pick it.
  section?.querySelector('[data-option]')?.scrollIntoView({ block: 'nearest' });
  section?.querySelector<HTMLElement>('input, [aria-disabled=false]')?.focus();
  // An ordering is never shown solved.
  return kind === 'order' ? 'Use the arrows to put these in order.' : 'Choose an answer first.';
}

/** `waits`: even a single choice waits for Check, since something else is asked with it. */
export function useResponse(quiz: Quiz, submit: (given: QuizResponse) => void, waits = false): OpenResponse {
  const section = useRef<HTMLElement>(null);
  const [chosen, setChosen] = useState<QuizResponse | null>(null);
  const [prompt, setPrompt] = useState('');
  const isOnePress = isSingleChoice(quiz) && !waits;
  const isReady = chosen !== null && fitsQuestion(quiz, chosen);
  function send(given: QuizResponse): void {
    setChosen(null);
    setPrompt('');
    submit(given);
  }
  return {
    section,
    chosen,
    isOnePress,
    isReady,
    prompt: isReady ? '' : prompt,
    choose: (given) => (isOnePress && given !== null ? send(given) : setChosen(given)),
    check: () => (isReady ? send(chosen) : setPrompt(askForAnswer(quiz, section.current))),
    pass: () => send(dontKnow),
  };
}
