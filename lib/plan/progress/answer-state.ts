import type { Answer } from './readiness.ts';

/** Practice and Progress name a question's state alike. */
export const answerStateWords: Readonly<Record<Answer['state'], string>> = {
  template: 'template only',
  unfinished: 'not finished',
  once: 'answered once',
  again: 'answered again',
  ready: '✓ Ready',
};
