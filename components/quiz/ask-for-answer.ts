import type { Quiz } from '#lib/quiz/quiz.ts';

export const firstControl = 'input, [aria-disabled=false]';

/** For Check without an answer: focuses the fields, and returns what to do. A number field has its own message. */
export function askForAnswer({ kind }: Quiz, fields: Element | null): string {
  if (fields?.querySelector<HTMLInputElement>('input:invalid')?.reportValidity() === false) return '';
  fields?.querySelector<HTMLElement>(firstControl)?.focus();
  // An ordering is never shown solved.
  return kind === 'order' ? 'Use the arrows to put these in order.' : 'Choose an answer first.';
}
